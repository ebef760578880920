/**
 * Looks at the open page like a person would, and returns its problems. `asked` contains the
 * requirements:
 *
 * - `fills`: the main content, and the minimum fractions of the window's width and height that it
 *   takes up;
 * - `scrolls`: whether the page may be longer than the window (`y`), and wider as well (`xy`);
 * - `letters`: the minimum font size, in pixels.
 */
(async (asked) => {
  const root = document.documentElement;
  const settled = new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)));
  // A window that is hidden behind another one does not draw, hence the time limit.
  await Promise.race([settled, new Promise((done) => setTimeout(done, 400))]);
  const faults = [];
  const short = (words) => `“${words.trim().replace(/\s+/g, " ").slice(0, 30)}”`;
  const above = (node) => {
    const all = [];
    for (let one = node; one && one !== root; one = one.parentElement) all.push(one);
    return all;
  };
  const scrolls = (box) => /auto|scroll/.test(getComputedStyle(box).overflow);
  const isSeen = (element) => {
    const all = { opacityProperty: true, visibilityProperty: true };
    // Elements that are only for screen readers, or purely decorative, are ignored.
    return element.checkVisibility(all) && !element.closest(".unseen, .skip, [aria-hidden=true]");
  };

  /**
   * All visible things: their text, their position, and whether they stay in place when the page
   * scrolls.
   */
  const seen = [];
  const add = (element, words, kind, { left, top, right, bottom }) => {
    if (right - left < 1 || bottom - top < 1) return;
    let box = { left, top, right, bottom };
    let pinned = null;
    for (const around of above(element)) {
      const { position, overflow } = getComputedStyle(around);
      if (/sticky|fixed/.test(position)) pinned ??= around;
      if (around === element || overflow === "visible" || around === document.body) continue;
      if (around instanceof SVGElement && !(around instanceof SVGSVGElement)) continue;
      const frame = around.getBoundingClientRect();
      // A diagram on paper is split into parts, each of which shows only a section.
      const isElsewhere = right <= frame.left || left >= frame.right || bottom <= frame.top || top >= frame.bottom;
      if (isElsewhere && around.matches("svg:not(.stage)")) return;
      const isCut = left < frame.left - 2 || right > frame.right + 2 ||
        top < frame.top - 2 || bottom > frame.bottom + 2;
      if (isCut && !scrolls(around)) faults.push(`${words} is cut off`);
      box = {
        left: Math.max(box.left, frame.left), top: Math.max(box.top, frame.top),
        right: Math.min(box.right, frame.right), bottom: Math.min(box.bottom, frame.bottom),
      };
      if (box.right <= box.left || box.bottom <= box.top) return;
    }
    seen.push({ element, words, kind, pinned, ...box });
  };
  const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  for (let text = texts.nextNode(); text; text = texts.nextNode()) {
    const element = text.parentElement;
    if (!text.data.trim() || element.closest("script, style, option") || !isSeen(element)) continue;
    const range = document.createRange();
    range.selectNodeContents(text);
    const lines = element instanceof SVGElement
      ? [element.getBoundingClientRect()] : [...range.getClientRects()];
    for (const line of lines) add(element, short(text.data), "text", line);
    const scale = element instanceof SVGGraphicsElement ? element.getScreenCTM().a : 1;
    const letters = parseFloat(getComputedStyle(element).fontSize) * scale;
    // If many messages rest at the same time, they are smaller.
    const least = asked.letters * (element.closest("[data-message]") ? 0.7 : 1);
    // On a phone, some texts are hidden next to a symbol and are only for screen readers.
    if (letters && letters < least) faults.push(`${short(text.data)} has letters of ${letters.toFixed(1)} pixels`);
  }
  for (const element of document.body.querySelectorAll("*")) {
    if (element.closest("svg") && !element.matches("svg.stage") || !isSeen(element)) continue;
    const { borderLeftWidth, borderTopWidth, borderTopStyle } = getComputedStyle(element);
    const hasFrame = borderTopStyle !== "none" && parseFloat(borderLeftWidth) * parseFloat(borderTopWidth) > 0;
    if (!hasFrame && !element.matches("button, a[href], input, select, iframe, svg.stage")) continue;
    const words = `<${element.localName} ${element.id || element.dataset.do || element.className.baseVal || ""}>`;
    // A link in a text has a box in each of its lines.
    for (const box of element.getClientRects()) {
      // A low window puts the empty top of a picture out of sight, but nothing that is drawn there.
      const drawn = element.matches("svg.stage") && box.top + scrollY < 0 && element.querySelector(".world");
      const top = drawn ? drawn.getBoundingClientRect().top : box.top;
      add(element, words, "box", new DOMRect(box.x, top, box.width, box.bottom - top));
    }
  }

  const { scrollWidth, scrollHeight } = document.scrollingElement;
  const isLocked = [root, document.body].some((one) => /hidden|clip/.test(getComputedStyle(one).overflow));
  const [width, height] = [innerWidth, innerHeight];
  // A page that is written from right to left scrolls to the left.
  const start = root.dir === "rtl" ? Math.min(0, root.clientWidth - scrollWidth) : 0;
  if (!asked.scrolls.includes("x") && scrollWidth > root.clientWidth + 1) faults.push(`the page is ${scrollWidth} pixels wide`);
  if (!asked.scrolls.includes("y") && scrollHeight > height + 1) faults.push(`the page is ${scrollHeight} pixels high`);
  for (const { words, left, top, right, bottom } of seen) {
    const [x, y] = [left + scrollX - start, top + scrollY];
    const [toX, toY] = isLocked ? [width, height] : [Math.max(width, scrollWidth), Math.max(height, scrollHeight)];
    const isOut = x < -1 || y < -1 || right + scrollX - start > toX + 1 || bottom + scrollY > toY + 1;
    if (isOut) faults.push(`${words} is out of reach`);
  }

  /**
   * A fixed element may cover something that scrolls below it, as long as that can be scrolled into
   * view.
   */
  const passesBelow = (one, other) => {
    if (one.pinned === other.pinned) return false;
    return [one.pinned, other.pinned].filter(Boolean).some((pinned) => {
      const frame = above(pinned.parentElement).find(scrolls) || document.scrollingElement;
      return frame.scrollHeight > frame.clientHeight + 1;
    });
  };
  const isUnderWay = ({ element }) => !!element.closest("[data-message]");
  seen.forEach((one, nth) => {
    for (const other of seen.slice(nth + 1)) {
      const across = Math.min(one.right, other.right) - Math.max(one.left, other.left);
      const down = Math.min(one.bottom, other.bottom) - Math.max(one.top, other.top);
      // The boxes of text lines include empty space, so letters only touch if the boxes overlap by
      // more than that.
      const leading = Math.min(one.bottom - one.top, other.bottom - other.top) / 4;
      const both = one.kind === "text" && other.kind === "text";
      if (across <= 1 || down <= (both ? 2 + leading : 2)) continue;
      if (one.element.contains(other.element) || other.element.contains(one.element)) continue;
      if (passesBelow(one, other) || isUnderWay(one) !== isUnderWay(other)) continue;
      if (isUnderWay(one)) continue;
      faults.push(`${one.words} and ${other.words} cover each other`);
    }
  });

  for (const [selector, [wide, high]] of Object.entries(asked.fills)) {
    const found = document.querySelector(selector);
    const box = found?.getBoundingClientRect() || { width: 0, height: 0 };
    const [across, down] = [box.width / width, box.height / height];
    if (across < wide || down < high) {
      const part = [across, down].map((share) => `${Math.round(share * 100)} %`).join(" × ");
      faults.push(`${selector} takes only ${part} of the window`);
    }
  }
  // A drawing that is reused through `<use>` must look like the original, so its lines must be
  // there to point at.
  for (const again of document.querySelectorAll("use")) {
    if (!isSeen(again)) continue;
    again.ownerSVGElement.scrollIntoView({ block: "center", inline: "center" });
    const id = again.getAttribute("href");
    const lines = [...document.querySelectorAll(`${id} path`)].filter((line) => {
      const middle = line.getPointAtLength(line.getTotalLength() / 2).matrixTransform(again.getScreenCTM());
      const frame = again.ownerSVGElement.getBoundingClientRect();
      const isInside = middle.y > frame.top + 4 && middle.y < frame.bottom - 4;
      line.hit = isInside && document.elementFromPoint(middle.x, middle.y) === again;
      return isInside;
    });
    if (!lines.some((line) => line.hit)) faults.push(`${id} has no lines where it is used again`);
  }
  return [...new Set(faults)].slice(0, 12);
})
