(async () => {
  // Goes to the end of each sentence of a story, and lists what is wrong with the messages there:
  // each should be visible, at its own line, apart from everything else, and in the order of
  // sending. Also returns how many messages there were.
  const stage = document.querySelector("svg.stage");
  // Only places matter here, and painting would take a third of the time.
  document.documentElement.style.clipPath = "inset(100%)";
  const found = [];
  let count = 0;
  const box = (node) => node.getBoundingClientRect();
  const meet = (a, b) =>
    Math.min(a.right, b.right) - Math.max(a.left, b.left) > 1.5 && Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 1.5;
  // The area around a shape is invisible, so only what stands in it can be covered. A fifth of a
  // text's box is empty space above the letters, and another fifth is below them.
  const isInGap = (pill, actor) => !!actor.querySelector(".area") &&
    [...actor.querySelectorAll(".shape, .value, .label, .tag")].every((part) => {
      const { left, right, top, bottom, height } = box(part);
      const cut = part.matches("text") ? height / 5 : 0;
      return !meet(pill, { left, right, top: top + cut, bottom: bottom - cut });
    });
  const middle = ({ left, right, top, bottom }) => [(left + right) / 2, (top + bottom) / 2];
  // Finding the points of a curve is slow.
  const curves = new Map();
  const lines = () => [...stage.querySelectorAll(".connection, .trail > .behind")].filter((path) => getComputedStyle(path.closest("[data-lines]") ?? path).display !== "none").map((path) => {
    const [home, long, curve] = [path.getScreenCTM(), path.getTotalLength(), path.getAttribute("d")];
    if (!curves.has(curve)) curves.set(curve, Array.from({ length: 81 }, (_, nth) => path.getPointAtLength((long * nth) / 80)));
    const points = curves.get(curve).map((point) => point.matrixTransform(home));
    return { between: path.closest("[data-between]").dataset.between, points };
  });
  const look = (beat) => {
    // Bars stand for their messages, which are hidden.
    if (stage.querySelector(".no-messages") || !stage.querySelector("[data-message]")) return;
    // A shape swells for a moment when it gets a value.
    for (const it of document.getAnimations()) if (it.animationName === "filling") it.finish();
    // Messages may rest beside a narrow picture.
    const [drawn, frame] = [lines(), { ...box(stage).toJSON(), left: 0, right: innerWidth }];
    const cards = [...stage.querySelectorAll("[data-actor]")].map((actor) =>
      ({ actor, name: actor.dataset.actor, ...box(actor.querySelector(".panel, .area, .badge")).toJSON() }));
    const messages = [...stage.querySelectorAll("[data-message]")].map((pill) => {
      const { from, to } = pill.dataset;
      return { pill, from, to, nth: pill.dataset.nth, says: `${beat}. ${pill.textContent} from ${from} to ${to}`, ...box(pill.querySelector("rect")).toJSON() };
    });
    count += messages.length;
    // A tablet shows the picture of a phone, only larger.
    const unit = Math.max(1, stage.getScreenCTM().a);
    messages.forEach((one, place) => {
      const { pill, from, to, says } = one;
      const wrong = (what) => found.push(`${says} ${what}`);
      if (!pill.checkVisibility({ opacityProperty: true, visibilityProperty: true })) return wrong("is hidden");
      if (one.left < frame.left - unit || one.right > frame.right + unit || one.top < frame.top - unit || one.bottom > frame.bottom + unit) wrong("leaves the picture");
      const [x, y] = middle(one);
      const away = ({ points }) => Math.min(...points.map((point) => Math.hypot(point.x - x, point.y - y)));
      const isOwn = ({ between }) => between === `${from}, ${to}` || between === `${to}, ${from}`;
      // A request and its reply bow apart, and away from a line that is always drawn.
      const own = drawn.findLast(({ between }) => between === `${from}, ${to}`) ?? drawn.find(isOwn);
      if (!own) return wrong("has no line");
      // The copies of a broadcast share their label.
      const isCopy = ({ between }) => between.startsWith(`${from},`) && !messages.some((it) => between === `${it.from}, ${it.to}`);
      const near = drawn.filter((line) => !isOwn(line) && !isCopy(line)).sort((a, b) => away(a) - away(b))[0];
      // A label may stand beside its arrow, with a gap of 9 units. What readers click touches its line.
      const reach = 3 * unit + (document.querySelector("[data-network]") ? 0 : 9 * pill.getScreenCTM().a);
      if (!own.points.some((point) => point.x > one.left - reach && point.x < one.right + reach && point.y > one.top - reach && point.y < one.bottom + reach)) wrong("is far from its line");
      if (near && away(own) > away(near) + 10 * unit) wrong(`is on the line between ${near.between}`);
      for (const card of cards) if (meet(one, card) && !isInGap(one, card.actor)) wrong(`covers ${card.name}`);
      for (const other of messages.slice(place + 1)) if (meet(one, other)) wrong(`covers ${other.says}`);
      // A message that was sent earlier is nearer to its receiver.
      const [a, b] = [from, to].map((name) => middle(box(cards.find((card) => card.name === name).actor.querySelector(".shape"))));
      const ahead = (message) => (middle(message)[0] - a[0]) * (b[0] - a[0]) + (middle(message)[1] - a[1]) * (b[1] - a[1]);
      for (const other of messages) if (other.from === from && other.to === to && +other.nth > +one.nth && ahead(other) > ahead(one)) wrong(`is behind ${other.says}`);
    });
  };
  for (let beat = 1; beat <= document.querySelectorAll("#told li").length; beat++) {
    dispatchEvent(new HashChangeEvent("hashchange", { newURL: `#beat=${beat}` }));
    do await new Promise((done) => setTimeout(done));
    while (document.querySelector("main").dataset.beat !== `${beat}`);
    look(beat);
  }
  return { found, count };
})()
