import { FormEditor } from "@bpmn-io/form-js-editor";
import { formProperties, newOption } from "./form-properties.js";
import { canvas as container, markChanged, page, start, translate } from "./page.js";
import { bindPanel, isProtected } from "./panel.js";

/** The library's palette and panel cannot be translated and offer much that Hito rejects, so the page has its own. */
const withoutPanel = { propertiesPanel: ["value", { registerProvider() {}, getProviders: () => [] }] };
const editor = new FormEditor({ container, additionalModules: [withoutPanel] });
const modeling = editor.get("modeling");
const registry = editor.get("formFieldRegistry");
const selection = editor.get("selection");
const showProperties = bindPanel(formProperties(editor));
const removeButton = page.querySelector("[data-remove]");

editor.on("commandStack.changed", ({ trigger }) => trigger !== "clear" && markChanged());
editor.on(["selection.changed", "commandStack.changed"], showSelection);
for (const button of page.querySelectorAll("[data-add]")) {
  button.addEventListener("click", () => add(button.dataset.add, button.textContent));
}
for (const button of page.querySelectorAll("[data-move]")) {
  button.addEventListener("click", () => move(Number(button.dataset.move)));
}
removeButton.addEventListener("click", () => modeling.removeFormField(selection.get(), ...position(selection.get())));

start({
  open: (json) => editor.importSchema(JSON.parse(json)),
  content: () => `${JSON.stringify(editor.saveSchema(), null, 2)}\n`,
  commandStack: () => editor.get("commandStack"),
  select: (name) => selection.set(registry.getAll().find((field) => [field.id, field.key].includes(name.split(".").pop())) ?? null),
});

function showSelection() {
  const field = selection.get();
  showProperties(field);
  page.querySelector("[data-field-actions]").hidden = !field?._parent;
  removeButton.disabled = !field || !isRemovable(field);
}

function isRemovable(field) {
  return !isProtected(field) && (field.components ?? []).every(isRemovable);
}

function position(field) {
  const parent = registry.get(field._parent);
  return [parent, parent.components.indexOf(field)];
}

/** Adds a component after the selected one, or at the end of the selected group or the form. */
function add(type, label) {
  const selected = selection.get() ?? registry.getAll().find((field) => !field._parent);
  const [parent, index] = selected.components ? [selected, selected.components.length - 1] : position(selected);
  const choice = { label, values: [1, 2].map((number) => newOption(`${translate("option")} ${number}`)) };
  const attributes = { text: { text: label }, datetime: { dateLabel: label }, radio: choice, select: choice, checklist: choice }[type] ?? { label };
  selection.set(modeling.addFormField({ type, ...attributes }, parent, index + 1));
}

/** The target index counts the moved field too, so moving down skips two places. */
function move(direction) {
  const field = selection.get();
  const [parent, index] = position(field);
  if (parent.components[index + direction]) {
    const row = editor.get("formLayouter").getRowForField(field);
    modeling.moveFormField(field, parent, parent, index, direction > 0 ? index + 2 : index - 1, row);
  }
}
