(async (covered, every) => {
  // Plays the story of a slide and looks at it up to 50 times, every `every` milliseconds. Returns
  // the number of these moments with messages in flight, and the moments at which a message covers a
  // text or a card, or leaves the picture.
  const stage = document.querySelector("svg.stage");
  // Only places matter here, and painting takes time.
  document.documentElement.style.clipPath = "inset(100%)";
  const go = async (hash, isThere) => {
    dispatchEvent(new HashChangeEvent("hashchange", { newURL: hash }));
    while (!isThere()) await new Promise((done) => setTimeout(done));
  };
  await go("#beat=999", () => document.querySelector("main").dataset.beat > 0);
  const last = Number(stage.dataset.time);
  const leave = JSON.parse(document.querySelector("#scene").textContent).constants.runMs + 1;
  let moments = 0;
  const found = [];
  // At time 0, a slide may show the preview of a later moment.
  for (let time = every; time <= Math.min(last, 50 * every); time += every) {
    await go(`#run=0/${leave}l0/${time}`, () => stage.dataset.time === `${time}`);
    if (!stage.querySelector("[data-message]")) continue;
    moments++;
    const [faults, pills] = covered();
    if (faults.length || pills) found.push(`${time} ms: ${faults.join(", ") || "messages cover each other"}`);
  }
  return { moments, found };
})
