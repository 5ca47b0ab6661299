import { createHash, randomUUID } from "node:crypto";
import { spawnSync } from "node:child_process";
import { existsSync, globSync, mkdirSync, readFileSync, readdirSync, rmSync, statSync, writeFileSync } from "node:fs";
import { basename, delimiter, dirname, extname, join, relative, resolve } from "node:path";
import { setFlagsFromString } from "node:v8";
import { brotliCompressSync, constants, gzipSync } from "node:zlib";
import { withLock } from "./lock.mjs";
import { notices } from "./notices.mjs";

const here = import.meta.dirname;
const root = resolve(here, "../../..");
const clients = join(root, "src/test/clients");

/** What can name a CSS class: everything that ends up as HTML. */
const speakers = [
  [join(root, "src/main/resources/templates"), ".html"],
  [join(root, "src/main/java"), ".java"],
  [join(here, "js"), ".js"],
];

const FONTS = {
  "figtree.woff2": "@fontsource-variable/figtree/files/figtree-latin-wght-normal.woff2",
  "bpmn.woff2": "bpmn-js/dist/assets/bpmn-font/font/bpmn.woff2",
  "dmn.woff2": "dmn-js/dist/assets/dmn-font/font/dmn.woff2",
};

const SYMBOL_FONT = join(root, "src/main/resources/pdf/WordSymbols.ttf");

/** The messages in Spanish and in English, of which a style sheet shows one. */
const MESSAGES = ["platform", "platform_en"].map((name) => join(root, "src/main/resources/i18n", name + ".properties"));

/** The oldest supported browsers, as major and minor version. The manual names them too. */
const OLDEST = { chrome: [111, 0], firefox: [121, 0], safari: [16, 4], ios_saf: [16, 4] };

/** The editors are large and rarely loaded, so their files use a Brotli level that keeps the build fast. */
const FAST_BROTLI = 5;

/** Without a class path, the licence notices lack the Java libraries. */
export async function build(target, classPath = "") {
  if (!target) {
    throw refusal("Say where to put the pages' files: node build.mjs <output folder>.");
  }
  // Maven starts this twice in each build: once beside the compiler, and once to wait for the result.
  const id = process.env.HITO_BUILD ?? randomUUID();
  const finished = resolve(target, "../frontend.build");
  await withLock(resolve(target, `../frontend-${id}.lock`), async () => {
    if (!existsSync(finished) || readFileSync(finished, "utf8") !== id) {
      await buildIfChanged(target, classPath);
      writeFileSync(finished, id);
    }
  });
}

async function buildIfChanged(target, classPath) {
  const out = join(resolve(target), "static", "assets");
  const stamp = join(resolve(target, ".."), "frontend.stamp");
  install(here, "the parts of the pages");
  const words = usedWords();
  const jars = classPath.split(delimiter).filter((file) => file.endsWith(".jar"));
  const state = fingerprint(words, jars);
  if (existsSync(join(out, "manifest.json")) && existsSync(stamp) && readFileSync(stamp, "utf8") === state) {
    return;
  }
  rmSync(out, { recursive: true, force: true });
  // Maven only ever adds to its copy of the last build, and names change with every content.
  rmSync(resolve(target, "../classes/static/assets"), { recursive: true, force: true });
  mkdirSync(out, { recursive: true });
  const assets = new Assets(out);
  const licences = notices(jars);
  mkdirSync(join(target, "META-INF"), { recursive: true });
  writeFileSync(join(target, "META-INF/THIRD-PARTY-NOTICES.txt"), licences);
  // The byte order mark tells browsers the encoding, which the content type of a static file does not.
  assets.add("third-party-notices.txt", "\uFEFF" + licences, FAST_BROTLI);
  const esbuild = await import("esbuild");
  // Lightning CSS runs for under a second, and Node would spend six seconds of a core optimising its WebAssembly.
  setFlagsFromString("--no-wasm-tier-up --no-wasm-dynamic-tiering");
  assets.add("sprite.svg", sprite());
  for (const image of readdirSync(join(here, "img"))) {
    assets.add(image, readFileSync(join(here, "img", image)));
  }
  for (const [font, file] of Object.entries(FONTS)) {
    assets.add(font, readFileSync(join(here, "node_modules", file)));
  }
  assets.add("symbols.ttf", readFileSync(SYMBOL_FONT));
  for (const script of ["app.js", "diagram.js", "charts.js", "door.js", "door-worker.js", "projector.js"]) {
    assets.add(script, await bundleScript(esbuild, join(here, "js", script)));
  }
  for (const sheet of ["app.css", "diagram.css", "public.css", "projector.css"]) {
    assets.add(sheet, await bundleStyle(esbuild, join(here, "css", sheet), assets, words));
  }
  for (const editor of ["process-editor", "form-editor", "table-editor"]) {
    assets.add(editor + ".js", await bundleScript(esbuild, join(here, "js/editor", editor + ".js")), FAST_BROTLI);
    assets.add(editor + ".css", await bundleStyle(esbuild, join(here, "css/editor", editor + ".css"), assets, words), FAST_BROTLI);
  }
  assets.finish();
  writeFileSync(stamp, state);
}

/** Checks the scripts, the BPMN models and the OpenAPI document. The linters have their own folders, so that starting Hito does not fetch them. */
export function lint() {
  const linters = join(here, "lint");
  install(linters, "the linters");
  installClients();
  const eslint = [join(linters, "node_modules/eslint/bin/eslint.js"), "--config", join(linters, "eslint.config.mjs")];
  for (const folder of [here, clients, join(root, "src/build")]) {
    check("ESLint, in " + relative(root, folder) + ",", folder, [...eslint, "--max-warnings", "0", "."]);
  }
  check("bpmnlint", linters, ["node_modules/bpmnlint/bin/bpmnlint.js", "--max-warnings=0", "../../../../bpmn/*/*.bpmn"]);
  check("Redocly", clients, ["node_modules/@redocly/cli/bin/cli.js", "lint", "../../docs/openapi.json"]);
}

function check(linter, cwd, args) {
  const env = { ...process.env, REDOCLY_TELEMETRY: "off", REDOCLY_SUPPRESS_UPDATE_NOTICE: "true" };
  if (spawnSync(process.execPath, args, { cwd, env, stdio: "inherit" }).status !== 0) {
    throw refusal(linter + " found problems.");
  }
}

/** Installs the third-party API clients that integration tests run. */
export function installClients() {
  install(clients, "the API clients of the integration tests");
}

function refusal(sentence) {
  return Object.assign(new Error(sentence), { sentence });
}

function install(folder, what) {
  const lock = join(folder, "package-lock.json");
  const done = join(folder, "node_modules", ".package-lock.json");
  if (existsSync(done) && statSync(done).mtimeMs >= statSync(lock).mtimeMs) {
    return;
  }
  console.log("Fetching " + what + " (once) ...");
  const npm = spawnSync("npm", ["ci", "--ignore-scripts", "--loglevel=error", "--no-progress"], {
    cwd: folder,
    encoding: "utf8",
    shell: process.platform === "win32",
  });
  if (npm.error) {
    throw refusal("Hito needs npm, which comes with Node.js, and it could not be started: " + npm.error.message);
  }
  if (npm.status !== 0) {
    const said = (npm.stderr || "").split("\n").find((line) => /error/i.test(line) && !/error code/.test(line)) || "";
    throw refusal("npm could not fetch " + what + "; check the connection to its registry. " + said);
  }
}

/** Hashes the frontend's own files, the libraries' names and the words that select Tabler's rules, so that most Java changes rebuild nothing. */
function fingerprint(words, jars) {
  const tabler = wordsOf(join(here, "node_modules/@tabler/core/dist/css/tabler.css"));
  const hash = createHash("sha256").update(tabler.filter((word) => words.has(word)).join(" "));
  hash.update(jars.join());
  for (const file of [...files(here, ""), ...files(join(root, "src/main/resources/pdf"), ".txt"), SYMBOL_FONT, ...MESSAGES]) {
    const stat = statSync(file);
    hash.update(relative(root, file) + "|" + stat.size + "|" + stat.mtimeMs + "\n");
  }
  return hash.digest("hex");
}

function wordsOf(file) {
  return readFileSync(file, "utf8").match(/[\w-]+/g) || [];
}

/** Every word of the templates, Java classes and scripts; any of them may be a CSS class. */
function usedWords() {
  return new Set(speakers.flatMap(([folder, ending]) => files(folder, ending)).flatMap(wordsOf));
}

function files(folder, ending) {
  return globSync(`**/*${ending}`, { cwd: folder, exclude: ["**/node_modules"], withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name))
    .sort();
}

async function bundleScript(esbuild, entry) {
  const result = await esbuild.build({
    entryPoints: [entry],
    bundle: true,
    minify: true,
    format: "esm",
    target: ["es2022", ...["chrome", "firefox", "safari"].map((name) => name + OLDEST[name].join("."))],
    legalComments: "none",
    write: false,
    logLevel: "warning",
  });
  return result.outputFiles[0].contents;
}

/** Our own sheets come whole; of Tabler only what some page speaks of, or it would be most of the first view. */
async function bundleStyle(esbuild, entry, assets, words) {
  const bundled = await bundleSheet(esbuild, dirname(entry), styleSource(entry));
  const base = basename(entry) === "app.css" ? (await usedOfTabler(esbuild, words)) + messageRules() : "";
  const text = base + bundled.replace(/\/assets\/(\w+\.(?:woff2|ttf))/g, (path, font) => assets.names[font]);
  // Among other things this replaces light-dark(), which iOS 16 does not know.
  const { transform } = await import("lightningcss-wasm");
  const targets = Object.fromEntries(Object.entries(OLDEST).map(([name, [major, minor]]) => [name, (major << 16) | (minor << 8)]));
  return transform({ filename: basename(entry), code: Buffer.from(text), minify: true, targets }).code;
}

function messageRules() {
  const [spanish, english] = MESSAGES.map((file) =>
    JSON.stringify(readFileSync(file, "utf8").match(/^platform\.one-form=(.*)$/m)[1]),
  );
  return `:root { --one-form: ${spanish} } :root:lang(en) { --one-form: ${english} }`;
}

async function bundleSheet(esbuild, folder, source) {
  const result = await esbuild.build({
    stdin: { contents: source, resolveDir: folder, loader: "css" },
    bundle: true,
    write: false,
    logLevel: "warning",
    external: ["/assets/*"],
  });
  return result.outputFiles[0].text;
}

async function usedOfTabler(esbuild, words) {
  const whole = await bundleSheet(esbuild, here, '@import "@tabler/core/dist/css/tabler.css";');
  const { PurgeCSS } = await import("purgecss");
  const [purged] = await new PurgeCSS().purge({
    content: [{ raw: [...words].join(" "), extension: "txt" }],
    css: [{ raw: whole }],
    defaultExtractor: (text) => text.match(/[\w-]+/g) || [],
    safelist: { standard: ["html", "body", "dialog"], greedy: [/data-bs-theme/] },
    // No page uses Tabler's steps, and one of their selectors makes browsers restyle a whole form at each keystroke.
    blocklist: ["steps"],
    variables: true,
  });
  return withoutRelativeColours(purged.css);
}

/** Lightning CSS cannot lower a relative colour that starts from a variable. Tabler's only lighten or darken, as a mix does too. */
function withoutRelativeColours(css) {
  return css.replace(
    /oklch\(\s*from (var\([\w-]+\)) calc\(l ([+-]) ([\d.]+)\) c h\s*\)/g,
    (all, colour, sign, amount) => `color-mix(in oklab, ${colour}, ${sign === "+" ? "white" : "black"} ${Math.round(amount * 150)}%)`,
  );
}

/** The forms' own sheet belongs to another module and joins when it is there. */
function styleSource(entry) {
  const own = readFileSync(entry, "utf8");
  const forms = existsSync(join(dirname(entry), "form.css")) ? '\n@import "./form.css";\n' : "";
  return basename(entry) === "app.css" ? own + forms : own;
}

function sprite() {
  const names = readFileSync(join(here, "icons.txt"), "utf8").split("\n").map((line) => line.trim()).filter((line) => line && !line.startsWith("#"));
  const symbols = [...new Set(names)].map((name) => {
    const file = join(here, "node_modules/@tabler/icons/icons/outline", name + ".svg");
    if (!existsSync(file)) {
      throw refusal("icons.txt names '" + name + "', which is no outline icon of @tabler/icons.");
    }
    const inner = readFileSync(file, "utf8")
      .replace(/<!--[\s\S]*?-->/g, "")
      .replace(/^[\s\S]*?<svg[^>]*>/, "")
      .replace("</svg>", "")
      .replace(/<path stroke="none" d="M0 0h24v24H0z" fill="none"\s*\/>/, "")
      .replace(/\s+/g, " ");
    return `<symbol id="${name}" viewBox="0 0 24 24" fill="none" stroke="currentColor" stroke-width="1.75" stroke-linecap="round" stroke-linejoin="round">${inner.trim()}</symbol>`;
  });
  return `<svg xmlns="http://www.w3.org/2000/svg">${symbols.join("")}</svg>`;
}

/** Writes each file under a name that carries its content's hash, with compressed twins, and the list of names. */
class Assets {
  names = {};
  constructor(out) {
    this.out = out;
  }
  add(name, content, quality = constants.BROTLI_MAX_QUALITY) {
    const bytes = Buffer.from(content);
    const hash = createHash("sha256").update(bytes).digest("hex").slice(0, 10);
    const kind = extname(name);
    const hashed = basename(name, kind) + "-" + hash + kind;
    writeFileSync(join(this.out, hashed), bytes);
    if (kind !== ".woff2" && kind !== ".png") {
      writeFileSync(join(this.out, hashed + ".gz"), gzipSync(bytes, { level: 9 }));
      writeFileSync(join(this.out, hashed + ".br"), brotliCompressSync(bytes, { params: { [constants.BROTLI_PARAM_QUALITY]: quality } }));
    }
    this.names[name] = hashed;
    return hashed;
  }
  finish() {
    writeFileSync(join(this.out, "manifest.json"), JSON.stringify(this.names, null, 2) + "\n");
  }
}
