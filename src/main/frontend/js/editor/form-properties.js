import { markChanged, settings } from "./page.js";
import { englishOf, isProtected } from "./panel.js";

const isQuestion = (field) => Boolean(field.key);
const labelAttribute = (field) => ({ datetime: "dateLabel", default: "title" })[field.type] ?? "label";
const lines = (text) => text.split("\n").map((line) => line.trim());

/** The properties of form components, by the names of the panel's inputs. */
export function formProperties(editor) {
  const edit = (field, key, value) => editor.get("modeling").editFormField(field, key, value);
  const attribute = (key, applies) => ({ applies, get: (field) => field[key], set: (field, value) => edit(field, key, value || undefined) });
  const validation = (key, applies, parse) => ({
    applies,
    get: (field) => field.validate?.[key],
    set: (field, value) => edit(field, "validate", { ...field.validate, [key]: value ? parse(value) : undefined }),
  });
  const parentOf = (field) => editor.get("formFieldRegistry").get(field._parent);
  const scope = (group) => (group.path || !group._parent ? textKey(group) : scope(parentOf(group)));
  const textKey = (field) => (field._parent ? `${scope(parentOf(field))}.${field.key || field.path || field.id}` : settings.textPrefix);

  const label = {
    applies: (field) => !["text", "separator"].includes(field.type),
    get: (field) => field[labelAttribute(field)],
    set: (field, text) => edit(field, labelAttribute(field), text),
  };
  const description = attribute("description", isQuestion);
  const text = attribute("text", (field) => field.type === "text");
  return {
    label,
    labelEnglish: englishOf(label, textKey),
    description,
    descriptionEnglish: englishOf(description, (field) => `${textKey(field)}.help`),
    text,
    textEnglish: englishOf(text, (field) => `${textKey(field)}.text`),
    required: validation("required", (field) => isQuestion(field) && !field.readonly, Boolean),
    min: validation("min", (field) => field.type === "number", Number),
    max: validation("max", (field) => field.type === "number", Number),
    options: {
      applies: (field) => field.values,
      locked: isProtected,
      get: (field) => field.values.map((option) => option.label).join("\n"),
      set: (field, labels) => edit(field, "values", relabel(field.values, lines(labels).filter(Boolean))),
    },
    optionsEnglish: {
      applies: (field) => field.values,
      get: (field) => field.values.map((option) => settings.english[`${textKey(field)}.${option.value}`] ?? "").join("\n").trimEnd(),
      set(field, labels) {
        field.values.forEach((option, index) => (settings.english[`${textKey(field)}.${option.value}`] = lines(labels)[index] ?? ""));
        markChanged();
      },
    },
    key: { ...attribute("key", isQuestion), locked: () => true },
    hide: {
      applies: (field) => field._parent,
      get: (field) => field.conditional?.hide?.replace(/^=/, ""),
      set: (field, condition) => edit(field, "conditional", condition ? { hide: condition.replace(/^=?/, "=") } : undefined),
    },
  };
}

/** Stored answers and conditions refer to values, so an option keeps its value when it is moved or reworded. */
function relabel(options, labels) {
  const unused = [...options];
  const take = (index) => (index < 0 ? undefined : unused.splice(index, 1)[0]);
  return labels
    .map((label) => take(unused.findIndex((option) => option.label === label)))
    .map((same, index) => same ?? { ...(take(0) ?? newOption()), label: labels[index] });
}

export function newOption(label) {
  return { label, value: `OPTION_${Math.random().toString(36).slice(2, 7).toUpperCase()}` };
}
