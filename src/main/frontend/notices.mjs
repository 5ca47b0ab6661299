// Collects the licence notices of everything that Hito bundles, from the libraries themselves.
import { existsSync, readFileSync, readdirSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { textsInJar } from "./jar.mjs";

const here = import.meta.dirname;
const read = (...path) => readFileSync(join(...path), "utf8");
const supplement = JSON.parse(read(here, "licences/supplement.json"));

const NOTICE_FILE = /(^|\/)([^/]*[-.])?(licen[cs]e|notice|copying)(-[^/]*)?(\.txt|\.md)?$/i;
const LICENCE_FILE = /licen[cs]e|copying/i;
const RULE = "=".repeat(100);

const INTRODUCTION = `Third-party notices

Hito contains the software and fonts below, each under its own licence.
The Java libraries are unmodified, and Maven Central has their sources. A text that occurs twice is printed once.`;

/** @param jars the files of the run-time class path, in Maven's local repository */
export function notices(jars) {
  const sections = {
    Licence: [{ name: "Hito", licence: "Apache-2.0", texts: [read(here, "licences/Apache-2.0.txt")] }],
    "Browser libraries": browserLibraries().map(completed),
    "Java libraries": jars.map(javaLibrary).map(completed),
    "Fonts and programs": [...pdfFonts(), ...Object.entries(supplement.others).map(([name, given]) => supplied({ name }, given))],
  };
  const printed = new Map();
  const parts = [INTRODUCTION];
  for (const [title, components] of Object.entries(sections)) {
    parts.push(`${RULE}\n${title.toUpperCase()}`);
    for (const { name, version, licence, texts } of components.sort((a, b) => (a.name < b.name ? -1 : 1))) {
      parts.push(`${RULE}\n${[name, version].filter(Boolean).join(" ")}${licence ? "\nLicence: " + licence : ""}`);
      for (const text of new Set(texts.map((it) => it.replace(/\r/g, "").trim()).filter(Boolean))) {
        const words = text.replace(/\s+/g, " ");
        const first = printed.get(words);
        parts.push(first && text.length > 2000 ? `See "${text.split("\n")[0]}" under ${first}.` : text);
        printed.set(words, first ?? name);
      }
    }
  }
  return parts.join("\n\n") + "\n";
}

/** Adds the licence of a library that ships none, and fails the build if it is unknown. */
function completed(library) {
  if (supplement.libraries[library.name]) {
    return supplied(library, supplement.libraries[library.name]);
  }
  if (library.hasLicenceFile || library.licence === "0BSD") {
    return library;
  }
  if (/apache/i.test(library.licence)) {
    return { ...library, texts: [...library.texts, read(here, "licences/Apache-2.0.txt")] };
  }
  const sentence = `${library.name} contains no licence text. Add it to src/main/frontend/licences/supplement.json.`;
  throw Object.assign(new Error(sentence), { sentence });
}

function supplied(component, { licence, notice }) {
  return { ...component, licence, texts: [notice, ...(component.texts ?? []), read(here, "licences", licence + ".txt")] };
}

/** Every installed package except the build tools. Libraries bundle each other, so the bundler's own list would be too short. */
function browserLibraries() {
  return Object.entries(JSON.parse(read(here, "package-lock.json")).packages)
    .filter(([folder, locked]) => folder && !locked.dev && existsSync(join(here, folder)))
    .map(([folder, locked]) => {
      const files = readdirSync(join(here, folder)).filter((file) => NOTICE_FILE.test(file)).sort();
      return {
        name: folder.split("node_modules/").pop(),
        version: locked.version,
        licence: locked.license?.startsWith("SEE ") ? undefined : locked.license,
        hasLicenceFile: files.some((file) => LICENCE_FILE.test(file)),
        texts: files.map((file) => read(here, folder, file)),
      };
    });
}

function javaLibrary(jar) {
  const version = basename(dirname(jar));
  const artifact = basename(dirname(dirname(jar)));
  const pom = readPom(dirname(jar), artifact, version);
  const group = pom.group ?? pom.parent.group;
  const repository = join(dirname(jar), "../..", ...group.split(".").map(() => ".."));
  const files = [];
  const texts = textsInJar(jar, (name) => NOTICE_FILE.test(name) && !name.endsWith(".class") && files.push(name));
  return {
    name: `${group}:${artifact}`,
    version,
    licence: declaredLicences(pom, repository).join("; "),
    hasLicenceFile: files.some((file) => LICENCE_FILE.test(basename(file))),
    texts,
  };
}

function declaredLicences({ licences, parent }, repository) {
  if (licences.length > 0 || !parent) {
    return licences;
  }
  const folder = join(repository, ...parent.group.split("."), parent.artifact, parent.version);
  return declaredLicences(readPom(folder, parent.artifact, parent.version), repository);
}

function readPom(folder, artifact, version) {
  const xml = read(folder, `${artifact}-${version}.pom`).replace(/<!--.*?-->/gs, "");
  const elements = (text, name) => [...text.matchAll(new RegExp(`<${name}>(.*?)</${name}>`, "gs"))].map((found) => found[1].trim());
  const [parent] = elements(xml, "parent");
  const own = xml.replace(/<(parent|dependencyManagement|dependencies|build|reporting|profiles)>.*?<\/\1>/gs, "");
  return {
    group: elements(own, "groupId")[0],
    licences: elements(own, "license").flatMap((licence) => elements(licence, "name")),
    parent: parent && { group: elements(parent, "groupId")[0], artifact: elements(parent, "artifactId")[0], version: elements(parent, "version")[0] },
  };
}

function pdfFonts() {
  const folder = join(here, "../resources/pdf");
  return readdirSync(folder)
    .filter((file) => file.startsWith("OFL-"))
    .map((file) => ({ name: basename(file, ".txt").replace("OFL-", ""), licence: "OFL-1.1", texts: [read(folder, file)] }));
}
