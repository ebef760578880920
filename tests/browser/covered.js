(() => {
  // Lists the problems in the pictures of a page: texts that leave the picture, their card or their
  // message, and anything that covers a card or a text. The card of a shape is the invisible area
  // around it and its values. Also returns how much of the messages covers the text of others,
  // and the height of the smallest letters, in pixels.
  const bad = [];
  const seen = (node) => node.checkVisibility({ visibilityProperty: true }) && node.getClientRects().length > 0;
  // Only Firefox counts the outline of a text, which has the colour of the paper.
  const outlineOf = (node) => {
    if (!navigator.userAgent.includes('Firefox') || !node.matches('text')) return 0;
    const { stroke, strokeWidth } = getComputedStyle(node);
    return stroke === 'none' ? 0 : parseFloat(strokeWidth) / 2 * node.getScreenCTM().a;
  };
  // A fifth of a text's box is empty space above the letters, and another fifth is below them.
  const box = (node, leading = 0) => {
    const { left, right, top, bottom } = node.getBoundingClientRect();
    const outline = outlineOf(node);
    const cut = outline + (bottom - top - 2 * outline) * leading;
    return { left: left + outline, right: right - outline, top: top + cut, bottom: bottom - cut };
  };
  const meet = (a, b) => {
    const [across, down] = [Math.min(a.right, b.right) - Math.max(a.left, b.left), Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top)];
    return across > 1 && down > 1 ? across * down : 0;
  };
  // The area around a shape is invisible, so only what stands in it can be covered.
  const isInGap = (pill, actor) => !!actor.querySelector('.area') &&
    [...actor.querySelectorAll('.shape, .value text, .value[data-fill], .label, .tag')].filter(seen).every((it) => !meet(pill, box(it, it.matches('text') ? 0.22 : 0)));
  const within = (a, b, slack = 1.5) => a.left > b.left - slack && a.right < b.right + 1.5 && a.top > b.top - 1.5 && a.bottom < b.bottom + 1.5;
  let [pills, covered, least] = [0, 0, 99];
  for (const svg of document.querySelectorAll('svg.stage')) {
    const frame = box(svg);
    const cards = [...svg.querySelectorAll('.badge')].map((badge) => badge.parentNode).map((actor) =>
      ({ actor, says: actor.dataset.actor || actor.textContent.trim().slice(0, 9), ...box(actor.querySelector('.panel, .area, .shape')) }));
    const texts = [...svg.querySelectorAll('text')].filter((text) => seen(text) && !['', '⋯', '–'].includes(text.textContent.trim()) && !text.closest('.else, .count'));
    const words = texts.filter((text) => !text.closest('[data-message]')).map((text) => ({ text, says: text.textContent.trim(), ...box(text, 0.22) }));
    for (const one of words) {
      // Like a message, the texts of a frame and the player's old values may use the room beside a narrow picture.
      const beside = { ...frame, left: 0, right: innerWidth };
      // A callout may also use that above the sentence. On paper, pictures lie below the window.
      const room = one.text.closest('.callouts') ? { ...beside, bottom: Math.max(innerHeight, frame.bottom) } : one.text.closest('.blame, .layer, .old') ? beside : frame;
      if (!within(one, room)) bad.push(`${one.says} leaves the picture`);
      const card = cards.find(({ actor }) => actor.contains(one.text));
      // A label begins at the very edge of an area, and Firefox adds 2 pixels around its letters.
      const slack = card?.actor.querySelector('.area') ? 3 : undefined;
      // A tab stands on the edge of its card.
      const reach = (one.bottom - one.top) * 1.7;
      const own = card && one.text.closest('.tag') ? { ...card, top: card.top - reach, bottom: card.bottom + reach } : card;
      if (card?.actor.querySelector('.panel, .area') && !one.text.closest('.bubble, .badge') && !within(one, own, slack)) bad.push(`${one.says} leaves its card`);
      // Unless a band joins them, the sign of a broken claim sits on the ring of an actor.
      const isOnRing = one.text.closest('.blame') && (one.says === '!' || svg.querySelectorAll('.culprit').length === one.text.closest('.blame').querySelectorAll('.sign').length);
      // A replaced value, a callout, the label of an outline, the reason for a refusal and the name that heads a list stand among an actor's values, so only shapes are in their way.
      const others = isOnRing || one.text.closest('.replaced, .old, .reason, .callouts, .set-label, .roles, .tally, .wall')
        ? cards.filter(({ actor }) => !(isOnRing && actor.matches('.culprit'))).map(({ actor }) => box(actor.querySelector('.shape'))) : cards;
      if (!card && !one.text.matches('.sign, .title') && others.some((other) => meet(one, other))) bad.push(`${one.says} lies on a card`);
      if (!one.text.closest('.initial')) least = Math.min(least, parseFloat(getComputedStyle(one.text).fontSize) * one.text.getScreenCTM().a);
    }
    const around = svg.querySelector('.cluster');
    for (const card of around ? cards : []) if (meet(card, box(around)) && !within(card, box(around))) bad.push(`${card.says} is half in the box`);
    words.forEach((one, nth) => words.slice(nth + 1).forEach((other) => meet(one, other) && bad.push(`${one.says} covers ${other.says}`)));
    cards.forEach((one, nth) => cards.slice(nth + 1).forEach((other) => meet(one, other) && bad.push(`${one.says} covers ${other.says}`)));
    // A token without a label may pass over anything.
    const flying = [...svg.querySelectorAll('[data-message] rect, .queued .body')].filter((it) => seen(it) && it.parentNode.getAttribute('opacity') !== '0')
      .map((it) => ({ text: [...it.parentNode.querySelectorAll('text')].find((text) => text.textContent.trim() && seen(text)), ...box(it) }));
    pills += flying.length;
    for (const pill of flying) {
      if (pill.text && !within(box(pill.text, 0.1), pill)) bad.push(`${pill.text.textContent} leaves its pill`);
      for (const card of cards) if (meet(pill, card) && !isInGap(pill, card.actor)) bad.push(`${pill.text?.textContent} covers ${card.says}`);
      for (const one of words) if (meet(pill, one) && !cards.some(({ actor }) => actor.contains(one.text))) bad.push(`${pill.text?.textContent} covers ${one.says}`);
      if (flying.some((other) => other !== pill && other.text && meet(pill, box(other.text, 0.2)))) covered++;
    }
  }
  return [[...new Set(bad)], pills ? covered / pills : 0, least];
})()
