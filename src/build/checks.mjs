// Runs the checks of `mvn verify` beside the compiler and the tests, so that they use a core that would be idle.
//   checks.mjs run          runs them in turn, and writes each result to target/checks. Maven does not wait for it.
//   checks.mjs await-style  waits for the linters and the formatter, so that a mistake stops the build before the tests.
//   checks.mjs await-all    waits for Error Prone too. It runs the checks itself if they were not started.
// pom.xml passes the settings as HITO_* environment variables.
import { spawn } from "node:child_process";
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { setPriority } from "node:os";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";

const env = process.env;
const FOLDER = join("target", "checks");
const POLL_MILLIS = 200;
/** Error Prone leaves most of the CPU time to the tests, whose time limits assume two cores. */
const BEHIND_TESTS = 5;

const STYLE = [
  { name: "linters", title: "ESLint, bpmnlint and Redocly", start: () => spawn(process.execPath, ["src/main/frontend/build.mjs", "--lint"]) },
  { name: "format", title: "The format check", start: () => maven("spotless:check", "-Dspotless.check.skip=" + env.HITO_SKIP_FORMAT) },
];
const ERROR_PRONE = {
  name: "error-prone",
  title: "Error Prone and NullAway",
  priority: BEHIND_TESTS,
  start: () => maven("-Perror-prone", "compiler:compile@default-compile", "compiler:testCompile@default-testCompile"),
};
const ALL = env.HITO_ERROR_PRONE === "true" ? [...STYLE, ERROR_PRONE] : STYLE;

/** A second Maven, with the repository and settings of the first. */
function maven(...goals) {
  const options = ["-B", "-q", "-Dmaven.repo.local=" + env.HITO_REPOSITORY];
  if (env.HITO_OFFLINE.endsWith("true")) {
    options.push("-o");
  }
  if (existsSync(env.HITO_MAVEN_SETTINGS)) {
    options.push("-s", env.HITO_MAVEN_SETTINGS);
  }
  const line = [join(env.HITO_MAVEN_HOME, "bin", "mvn"), ...options, ...goals];
  return process.platform === "win32" ? spawn(line.map((it) => `"${it}"`).join(" "), { shell: true }) : spawn(line[0], line.slice(1));
}

/** The rename makes the file appear whole. */
function write(name, content) {
  const file = join(FOLDER, name + ".json");
  writeFileSync(file + ".part", JSON.stringify({ build: env.HITO_BUILD, ...content }));
  renameSync(file + ".part", file);
}

/** Undefined unless this build wrote the file. */
function read(name) {
  const file = join(FOLDER, name + ".json");
  const content = existsSync(file) ? JSON.parse(readFileSync(file, "utf8")) : {};
  return content.build === env.HITO_BUILD ? content : undefined;
}

async function run() {
  mkdirSync(FOLDER, { recursive: true });
  write("runner", { pid: process.pid });
  let child;
  // Maven sends this signal when it ends early.
  process.on("SIGTERM", () => {
    child?.kill();
    process.exit(0);
  });
  for (const check of ALL) {
    const begin = Date.now();
    let output = "";
    if (check.priority) {
      setPriority(check.priority);
    }
    child = check.start();
    child.stdout.on("data", (text) => (output += text));
    child.stderr.on("data", (text) => (output += text));
    child.on("error", (failure) => (output += failure.message));
    const status = await new Promise((resolve) => child.on("close", resolve));
    write(check.name, { passed: status === 0, seconds: Math.round((Date.now() - begin) / 1000), output });
    if (status !== 0 && check === ERROR_PRONE) {
      console.error(`${output}\n${check.title}: failed. The tests go on, and the build will fail at its end.`);
    }
  }
}

function isRunning(pid) {
  try {
    return process.kill(pid, 0);
  } catch {
    return false;
  }
}

async function awaitResults(checks) {
  const { pid } = read("runner");
  for (const check of checks) {
    while (!read(check.name) && isRunning(pid)) {
      await pause(POLL_MILLIS);
    }
    const result = read(check.name) ?? { output: "The check ended without a result." };
    if (result.passed) {
      console.log(`${check.title}: passed in ${result.seconds} s`);
    } else {
      console.error(`${result.output}\n${check.title}: failed`);
      process.exitCode = 1;
    }
  }
}

const steps = {
  // `mvn spring-boot:run` and `mvn test` pass the same phases, and need no checks.
  run: () => /[[ ](verify|install|deploy)[,\]]/.test(env.HITO_GOALS) && run(),
  "await-style": () => read("runner") && awaitResults(STYLE),
  "await-all": async () => {
    if (!read("runner")) {
      await run();
    }
    await awaitResults(ALL);
  },
};
await steps[process.argv[2]]();
