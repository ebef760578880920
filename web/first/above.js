/** Opens the slide that was above another page when its address was copied: `1.html#5.html`. */

const [, above] = /^#([\w-]+\.html.*)/.exec(location.hash) || [];
// One's own homework is in the browser's storage, unless that has been cleared on purpose.
if (above) location.replace(history.state?.isOwnHomework ? above.split("#")[0] : above);
