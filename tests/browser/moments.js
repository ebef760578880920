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
  // The link of a story leaves it only after its end. A baked slide has a film instead of a scene.
  const { runs, constants } = JSON.parse(document.querySelector("#film, #scene").textContent);
  const story = runs?.find(({ link }) => /^0\/\d+l0$/.test(link)).link ?? `0/${constants.runMs + 1}l0`;
  let moments = 0;
  const found = [];
  // At time 0, a slide may show the preview of a later moment.
  for (let time = every; time <= Math.min(last, 50 * every); time += every) {
    await go(`#run=${story}/${time}`, () => stage.dataset.time === `${time}`);
    if (!stage.querySelector("[data-message]")) continue;
    moments++;
    const [faults, pills] = covered();
    if (faults.length || pills) found.push(`${time} ms: ${faults.join(", ") || "messages cover each other"}`);
  }
  return { moments, found };
})
