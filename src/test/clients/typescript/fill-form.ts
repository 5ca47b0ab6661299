import type { components } from "./hito.js";

type Field = components["schemas"]["FormComponent"];
type Answers = Record<string, unknown>;

/** Uploads a file and returns its document id. */
type Upload = () => Promise<string>;

/** Answers a form from its schema alone. Keeps the initial values, and invents a value for every other required field. */
export async function fill(fields: Field[], initial: unknown, upload?: Upload, answers: Answers = {}): Promise<Answers> {
  const given: Answers = typeof initial === "object" ? { ...initial } : {};
  for (const field of fields) {
    if (field.readonly || isHidden(field, { ...given, ...answers })) {
      continue;
    }
    const key = field.key ?? field.path;
    const children = field.components ?? [];
    if (key === undefined) {
      await fill(children, given, upload, answers);
    } else if (field.type === "group") {
      answers[key] = await fill(children, given[key], upload);
    } else if (field.type === "dynamiclist") {
      const rows: unknown[] = Array.isArray(given[key]) ? given[key] : [];
      const length = Math.max(rows.length, field.defaultRepetitions ?? 1);
      answers[key] = await Promise.all(Array.from({ length }, (_, row) => fill(children, rows[row], upload)));
    } else {
      answers[key] = given[key] ?? (field.validate?.required ? await invent(field, upload) : undefined);
    }
  }
  return answers;
}

/** Evaluates the FEEL conditions of the first phase, which compare one field with one constant. */
function isHidden(field: Field, answers: Answers): boolean {
  const condition = field.conditional?.hide;
  if (condition === undefined) {
    return false;
  }
  const match = /^=(\w+) (!?=) (\S+)$/.exec(condition);
  if (match === null) {
    throw new Error(`Unsupported condition: ${condition}`);
  }
  const [, key, operator, constant] = match;
  return (JSON.stringify(answers[key]) === constant) === (operator === "=");
}

async function invent(field: Field, upload?: Upload): Promise<unknown> {
  const rules = field.validate ?? {};
  switch (field.type) {
    case "textfield":
    case "textarea":
      return field.properties?.example ?? `Respuesta ${crypto.randomUUID()}`.padEnd(rules.minLength ?? 0, ".").slice(0, rules.maxLength);
    case "number":
      return rules.min ?? 1;
    case "datetime":
      return new Date().toLocaleDateString("en-CA", { timeZone: "America/Bogota" });
    case "select":
    case "radio":
      return field.values?.[0].value;
    case "checklist":
    case "taglist":
      return [field.values?.[0].value];
    case "checkbox":
      return true;
    case "filepicker":
      return upload ? [await upload()] : [];
    default:
      throw new Error(`Unsupported field type: ${field.type}`);
  }
}
