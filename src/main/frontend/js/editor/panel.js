import { markChanged, page, settings } from "./page.js";

/**
 * Binds the server-rendered properties panel. Each property has `applies`, `get` and `set`, and may have `locked`.
 * Returns the function that shows an element in the panel.
 */
export function bindPanel(properties) {
  const panel = page.querySelector(".editor-panel");
  const inputs = [...panel.querySelectorAll("[name]")];
  let selected;
  let typing;
  for (const input of inputs) {
    input.addEventListener("input", () => {
      if (input.reportValidity()) {
        typing = input;
        properties[input.name].set(selected, input.type === "checkbox" ? input.checked : input.value.trim());
        typing = undefined;
      }
    });
  }
  return (element) => {
    selected = element;
    panel.querySelector("[data-nothing-selected]").hidden = Boolean(element);
    panel.querySelector("[data-protected]").hidden = !isProtected(element);
    for (const input of inputs.filter((other) => other !== typing)) {
      const property = properties[input.name];
      const applies = Boolean(element && property.applies(element));
      input.closest(".editor-property").hidden = !applies;
      if (applies) {
        input.disabled = Boolean(property.locked?.(element));
        fill(input, property.get(element) ?? "");
      }
    }
  };
}

export function isProtected(element) {
  return settings.protectedIds.includes(element?.id);
}

/** The English text of a property, which is stored beside the file. */
export function englishOf(property, keyOf) {
  return {
    applies: property.applies,
    get: (element) => settings.english[keyOf(element)],
    set(element, text) {
      settings.english[keyOf(element)] = text;
      markChanged();
    },
  };
}

/** A list also shows a value that it does not offer, such as one set in Camunda Modeler. */
function fill(input, value) {
  input.querySelector("[data-other]")?.remove();
  if (input.options && ![...input.options].some((option) => option.value === value)) {
    input.appendChild(new Option(value, value)).dataset.other = "";
  }
  input[input.type === "checkbox" ? "checked" : "value"] = value;
}
