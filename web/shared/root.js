/** The root element, whose attributes say how the page is shown. Tests of modules have no page. */
export const root = globalThis.document?.documentElement;
