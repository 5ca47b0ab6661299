/** The options that make bpmn-js write in the page's font. The shipped diagrams leave room for it. */
export function textRenderer(container, fontSize) {
  const { fontFamily } = getComputedStyle(container);
  return fontSize ? { defaultStyle: { fontFamily, fontSize, lineHeight: 1.1 }, externalStyle: { fontSize } } : { defaultStyle: { fontFamily } };
}

/** Lines are broken by the measured width of the text, so this must finish before a diagram is imported. */
export function loadFont(container) {
  return document.fonts.load(`12px ${getComputedStyle(container).fontFamily}`).catch(() => []);
}
