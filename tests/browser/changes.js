(async () => {
  // Makes every change that this slide offers, and steps through its story after each. Returns the
  // number of changes, how many of them changed the picture, and what was wrongly shown as true.
  // Only the page is read, so that this does not share a fault with the player.
  const find = (selector) => document.querySelector(selector);
  const all = (selector) => [...document.querySelectorAll(selector)];
  const frame = () => new Promise((done) => setTimeout(done));
  const sentences = all("#told li").map((item) => item.textContent.trim());
  // The protocol may use the same words as the author, so the author's get a mark.
  for (const item of all("#told li")) item.append(document.createElement("wbr"));
  const scrubber = find("[data-do=scrubber]");

  // While a colour rises in a shape, its copy adds white space.
  const picture = () =>
    all("svg.stage [data-actor]").map((actor) => actor.textContent.replace(/\s+/g, " ")).join("|");
  const play = async () => {
    const beats = [];
    const hasStory = scrubber.max > 0;
    for (let beat = 1; beat <= (hasStory ? sentences.length : 0); beat += 1) {
      scrubber.value = beat;
      scrubber.dispatchEvent(new Event("input"));
      await frame();
      beats.push({ picture: picture(), isAuthors: !!find("[role=status] wbr") });
    }
    return beats;
  };

  const original = await play();
  const wrong = [];
  original.forEach(({ isAuthors }, nth) => {
    if (!isAuthors) wrong.push(`sentence ${nth + 1} is missing without a change`);
  });
  if (find(".altered")) wrong.push("there is a warning without a change");

  const lines = all(".listing [role=switch]").map((button) => [button.textContent, [button]]);
  const numbers = all(".numbers fieldset")
    .map((field) => [...field.querySelectorAll("input")])
    .reduce((some, inputs) => some.flatMap((chosen) => inputs.map((it) => [...chosen, it])), [[]])
    .filter((inputs) => inputs.some((input) => !input.defaultChecked))
    .map((inputs) => [inputs.map(({ value }) => value).join("-"), inputs]);

  // A label may stand on several lines.
  const changes = [...new Map(lines), ...numbers];
  let differing = 0;
  for (const [name, controls] of changes) {
    find("[data-do=reset]").click();
    for (const control of controls) control.click();
    await frame();

    const beats = await play();
    const first = beats.findIndex((beat, nth) => beat.picture !== original[nth].picture);
    if (first >= 0) differing += 1;
    beats.forEach(({ isAuthors }, nth) => {
      if (first >= 0 && isAuthors) wrong.push(`${name}: ${sentences[nth]}`);
    });

    // Timers may still start a run, which has steps, too.
    const isTold = beats.some(({ isAuthors }) => isAuthors);
    if (controls[0].type === "radio" && isTold) wrong.push(`${name}: the story is told`);
    if (find("h1.answered")) wrong.push(`${name}: the headline is shown`);
    if (find("[data-mark=right]")) wrong.push(`${name}: an answer is marked`);
    if (!find(".altered")) wrong.push(`${name}: nothing says that the example has changed`);
  }
  return { changes: changes.length, differing, wrong };
})()
