// Prints what one build tested and what it left out, with its times: node test-report.mjs <hito.test.build>
import { existsSync, readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";

const SLOWEST = 20;
const COMMANDS = { QUICK: "mvn verify", CI: "CI=true mvn verify", THOROUGH: "mvn verify -Pthorough" };
const build = process.argv[2];

/** Leaves out the reports of earlier builds. */
function reports(folder) {
  return (existsSync(folder) ? readdirSync(folder) : [])
    .filter((name) => name.startsWith("TEST-"))
    .map((name) => readFileSync(join(folder, name), "utf8"))
    .filter((report) => startOf(report) >= build);
}

/** Has the format of the build's name, which is its start: yyyyMMddHHmmss in UTC. */
function startOf(report) {
  return /<testsuite [^>]*?\btimestamp="([^"]{19})/.exec(report)?.[1].replace(/\D/g, "") ?? "";
}

function testClass(report) {
  const [, name, seconds] = /<testsuite [^>]*?\bname="([^"]+)"[^>]*?\btime="([\d.]+)"/.exec(report);
  return {
    name: name.replace("org.hito.", ""),
    depth: declaredDepth(name),
    seconds: Number(seconds),
    ran: report.split("<testcase ").length - report.split("<skipped").length,
    // DepthCondition gives this reason.
    left: [...report.matchAll(/<skipped message="Runs at depth (\w+)"/g)].map(([, depth]) => depth),
  };
}

function declaredDepth(name) {
  const source = join("src/test/java", name.replace(/\$.*/, "").replaceAll(".", "/") + ".java");
  return (existsSync(source) && /^@AtDepth\(Depth\.(\w+)\)/m.exec(readFileSync(source, "utf8"))?.[1]) || "QUICK";
}

/** ClassIsolation writes one line for each start: the build, and "shared" or the name of the test class. */
function contextStarts(log) {
  return (existsSync(log) ? readFileSync(log, "utf8") : "")
    .split("\n")
    .map((line) => line.split(" "))
    .filter(([of]) => of === build)
    .map(([, context]) => context);
}

function sum(items, field) {
  return Math.round(items.reduce((total, it) => total + it[field], 0));
}

const classes = ["target/surefire-reports", "target/failsafe-reports"].flatMap(reports).map(testClass);
const run = classes.filter((it) => it.ran > 0).sort((a, b) => b.seconds - a.seconds);
console.log("The slowest test classes, including any start of a context:");
for (const it of run.slice(0, SLOWEST)) {
  console.log(`${it.seconds.toFixed(0).padStart(6)} s  ${it.depth.padEnd(8)}  ${it.name}`);
}

const starts = contextStarts("target/test-contexts.log");
const own = starts.filter((context) => context !== "shared").sort();
console.log(`Spring contexts started: ${starts.length - own.length} shared, and ${own.length} for one class. ${own.join(", ")}`);

console.log("Time by depth, added over all JVMs:");
for (const depth of Object.keys(COMMANDS)) {
  const own = run.filter((it) => it.depth === depth);
  console.log(`${String(sum(own, "seconds")).padStart(6)} s  ${depth.padEnd(8)}  ${sum(own, "ran")} tests in ${own.length} classes`);
}

const left = classes.flatMap((it) => it.left);
console.log(`This build ran ${sum(run, "ran")} tests, and left ${left.length} test methods to other depths.`);
for (const [depth, command] of Object.entries(COMMANDS).filter(([depth]) => left.includes(depth))) {
  console.log(`${String(left.filter((it) => it === depth).length).padStart(6)} need: ${command}`);
}
