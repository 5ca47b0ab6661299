/** The options that make bpmn-js write in the page's font. The shipped diagrams leave room for it. */
export function textRenderer(container) {
  return { defaultStyle: { fontFamily: getComputedStyle(container).fontFamily } };
}

/** Lines are broken by the measured width of the text, so this must finish before a diagram is imported. */
export function loadFont(container) {
  return document.fonts.load(`12px ${getComputedStyle(container).fontFamily}`).catch(() => []);
}
