/** The options that make bpmn-js write in the page's font. With a fallback font, words that would fit are broken. */
export function textRenderer(container) {
  return { defaultStyle: { fontFamily: getComputedStyle(container).fontFamily } };
}

/** Lines are broken by the measured width of the text, so the font must be there before a diagram is imported. */
export function loadFont(container) {
  return document.fonts.load(`12px ${getComputedStyle(container).fontFamily}`).catch(() => []);
}
