(async () => {
  // Lists what is wrong with the sentence below the picture, and with the actors that it speaks
  // about: both must be visible at the same time.
  const find = (selector) => document.querySelector(selector);
  const said = find("[role=status]");
  if (!find("svg.stage") || !said.textContent.trim() || !said.getClientRects().length) return [];
  // The page scrolls smoothly to what has changed.
  for (let still = 0, last = -1; still < 5; ) {
    await new Promise((done) => setTimeout(done, 20));
    still = scrollY === last ? still + 1 : 0;
    last = scrollY;
  }
  const faults = [];
  const range = document.createRange();
  range.selectNodeContents(said);
  const [words, bar, picture] = [range, find(".controls"), find("svg.stage")].map((one) => one.getBoundingClientRect());
  // This much is only the space below the last line.
  const slack = 3;
  if (words.top < -1 || words.bottom > bar.top + slack || words.left < -1 || words.right > innerWidth + 1) {
    faults.push(`the sentence is at ${Math.round(words.top)} to ${Math.round(words.bottom)}, and the visible part ends at ${Math.round(bar.top)}`);
  }
  // Whose values have just changed.
  const changed = [...document.querySelectorAll("[data-actor]:has(.fresh)")].map((one) => one.getBoundingClientRect());
  const isBeside = words.left >= picture.right - 1;
  const end = isBeside ? bar.top : words.top;
  const isSeen = ({ top, bottom }) => top >= -1 && bottom <= end + 1;
  if (changed.length && !changed.some(isSeen)) {
    faults.push(`who has changed is at ${changed.map(({ top, bottom }) => `${Math.round(top)} to ${Math.round(bottom)}`)}, and the sentence begins at ${Math.round(end)}`);
  }
  return faults;
})()
