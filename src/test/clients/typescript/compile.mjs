// Generates a client for the Hito at HITO_URL. Compiles it with the examples of the integration guide and the programs in this
// folder. The options of both tools come from the guide. Writes to the current directory.
import { execFileSync } from "node:child_process";
import { appendFileSync, cpSync, readFileSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import ts from "typescript";

const here = import.meta.dirname;
const guide = readFileSync(join(here, "../../../docs/integrating/integration.md"), "utf8");

cpSync(here, ".", { recursive: true });
cpSync(join(here, "../package.json"), "package.json");
symlinkSync(join(here, "../node_modules"), "node_modules", "junction");
for (const [, file = "example.ts", code] of guide.matchAll(/^```ts\n(?:\/\/ (\S+\.ts)\n)?(.*?)^```/gms)) {
  appendFileSync(file, code);
}

execFileSync(process.execPath, ["node_modules/openapi-typescript/bin/cli.js", ...argumentsOf("openapi-typescript")]);

const { fileNames, options } = ts.parseCommandLine(argumentsOf("tsc"));
const program = ts.createProgram([...fileNames, "first-milestone.ts"], options);
const errors = ts.getPreEmitDiagnostics(program).map((error) => ts.formatDiagnostic(error, ts.createCompilerHost(options)));
program
  .getSourceFiles()
  .filter((file) => !file.isDeclarationFile)
  .forEach(rejectUncheckedTypes);
if (errors.length > 0) {
  throw new Error(errors.join("\n"));
}
program.emit();

function argumentsOf(tool) {
  const [, line] = guide.match(new RegExp(`^npx ${tool} (.*)$`, "m"));
  return line.replace("$HITO_URL", process.env.HITO_URL).split(" ");
}

/** A cast, a non-null assertion or an `any` could hide a wrong type in the document. */
function rejectUncheckedTypes(node) {
  const declared = ts.isVariableDeclaration(node) || ts.isBindingElement(node) || ts.isParameter(node);
  const inferredAny = declared && ts.isIdentifier(node.name) && program.getTypeChecker().getTypeAtLocation(node.name).flags & ts.TypeFlags.Any;
  if (inferredAny || node.kind === ts.SyntaxKind.AnyKeyword || ts.isAssertionExpression(node) || ts.isNonNullExpression(node)) {
    errors.push(`${node.getSourceFile().fileName}: unchecked type in "${node.getText()}"`);
  }
  ts.forEachChild(node, rejectUncheckedTypes);
}
