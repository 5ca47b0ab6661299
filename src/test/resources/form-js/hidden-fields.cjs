// Reads cases of {form, data} as JSON, and prints for each whether form-js hides its last field.
// Run it in src/main/frontend, whose packages it uses.
const { createRequire } = require("node:module");
const frontend = createRequire(`${process.cwd()}/`);

// form-js is published for bundlers, and Node cannot import it as it is.
const bundle = frontend("esbuild").buildSync({
  stdin: { contents: 'export { Form } from "@bpmn-io/form-js-viewer";', resolveDir: process.cwd() },
  bundle: true,
  platform: "node",
  write: false,
});
// These stand in for the browser. Nothing is rendered here.
globalThis.KeyboardEvent = class {};
globalThis.document = { createElement: () => ({ style: {}, setAttribute() {}, classList: { add() {} } }) };
const viewer = { exports: {} };
new Function("module", "require", bundle.outputFiles[0].text)(viewer, frontend);

// The two steps are those of the viewer's hooks useFilteredFormData and useCondition.
async function hidesLastField({ form, data }) {
  const rendered = new viewer.exports.Form({ additionalModules: [{ renderer: ["value", {}] }] });
  await rendered.importSchema(form, data);
  const checker = rendered.get("conditionChecker");
  const answers = rendered._getState().data;
  return checker.check(form.components.at(-1).conditional.hide, checker.applyConditions(answers, answers)) === true;
}

const cases = JSON.parse(require("node:fs").readFileSync(0, "utf8"));
Promise.all(cases.map(hidesLastField)).then((results) => console.log(JSON.stringify(results)));
