// The size at which bpmn-js writes the labels outside shapes.
const LABEL_FONT_SIZE = 11;

/** The options that make bpmn-js write in the page's font. The shipped diagrams leave room for it. */
export function textRenderer(container, fontSize) {
  const { fontFamily } = getComputedStyle(container);
  return fontSize ? { defaultStyle: { fontFamily, fontSize, lineHeight: 1.1 }, externalStyle: { fontSize, lineHeight: 1 } } : { defaultStyle: { fontFamily } };
}

/** Lines are broken by the measured width of the text, so this must finish before a diagram is imported. */
export function loadFont(container) {
  return document.fonts.load(`12px ${getComputedStyle(container).fontFamily}`).catch(() => []);
}

/** Widens the boxes of the labels beside events, gateways and flows for a larger font. Otherwise their words would break. */
export function withRoomFor(fontSize, xml) {
  const model = new DOMParser().parseFromString(xml, "application/xml");
  for (const box of model.querySelectorAll("BPMNLabel > Bounds")) {
    const [x, width] = ["x", "width"].map((name) => Number(box.getAttribute(name)));
    const wider = (width * fontSize) / LABEL_FONT_SIZE;
    box.setAttribute("x", x - (wider - width) / 2);
    box.setAttribute("width", wider);
  }
  return new XMLSerializer().serializeToString(model);
}

/** Writes a label smaller if one of its words does not fit into its shape at this size. */
export function keepWordsWhole(viewer, largest) {
  const renderer = viewer.get("textRenderer");
  const create = renderer.createText;
  const words = (text) => text.split(/[\s\u00ad-]+/).filter(Boolean);
  renderer.createText = (text, options, fontSize = largest) => {
    const label = create(text, { ...options, style: { ...options?.style, fontSize } });
    const whole = [...label.children].flatMap((line) => words(line.textContent)).every((word) => words(text).includes(word));
    return whole || fontSize <= LABEL_FONT_SIZE ? label : renderer.createText(text, options, fontSize - 1);
  };
}
