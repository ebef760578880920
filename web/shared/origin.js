/** The origin that windows and frames of a deck accept messages from and send them to. */

/**
 * The origin of this page. Pages opened from disk have no usable origin, so they accept any. This
 * is safe because no website can open or frame them.
 */
export const HOME = /^(null|file:)/.test(self.origin) ? "*" : self.origin;

/** Whether a message comes from a page of this deck's origin. @param {MessageEvent} event */
export const isHome = ({ origin }) => HOME === "*" || origin === HOME;
