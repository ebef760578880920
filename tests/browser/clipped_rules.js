/**
 * Asks for each rule as the editor does, and shows each sentence of the story. Lists those whose
 * card is cut off.
 */
(async () => {
  const card = document.querySelector("#rule .rule");
  if (!card || document.body.matches(".cover")) return [];
  const clipped = [];
  const check = (name) => {
    const { bottom, right } = card.getBoundingClientRect();
    const overflows =
      card.scrollHeight > card.clientHeight + 1 || card.scrollWidth > card.clientWidth + 1;
    if (overflows || bottom > innerHeight || right > innerWidth || !bottom) clipped.push(name);
  };
  for (const { dataset } of card.querySelectorAll("[data-source]")) {
    dispatchEvent(new CustomEvent("showrule", { detail: parseInt(dataset.source) }));
    check(`line ${dataset.source}`);
  }
  // A baked slide is never in the editor, so its rule has to be opened.
  const opener = document.querySelector("body:has(#film) .controls [data-do=rule]");
  opener?.click();
  const time = document.querySelector("[data-do=scrubber]");
  for (let beat = 1; document.querySelector(".beats") && beat <= time.max; beat++) {
    time.value = beat;
    time.dispatchEvent(new Event("input"));
    await new Promise(requestAnimationFrame);
    check(`sentence ${beat}`);
  }
  opener?.click();
  return clipped;
})()
