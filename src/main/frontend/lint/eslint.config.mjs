import js from "@eslint/js";
import globals from "globals";

const hiddenByFields = ["action", "id", "method", "name", "target", "title"].map((property) => ({
  object: "form",
  property,
  message: "A field with this name hides the property. Use getAttribute.",
}));

export default [
  js.configs.recommended,
  {
    files: ["js/**"],
    languageOptions: { globals: globals.browser },
    rules: { "no-restricted-properties": ["error", ...hiddenByFields] },
  },
  { files: ["**/*.mjs"], languageOptions: { globals: globals.node } },
];
