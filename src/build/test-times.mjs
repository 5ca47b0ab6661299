// Prints the slowest test classes and the Spring contexts of one build: node test-times.mjs <build folder> <start of the build>
import { existsSync, readFileSync, readdirSync, statSync } from "node:fs";
import { join } from "node:path";

const SLOWEST = 20;
const [target, start] = process.argv.slice(2);
const since = new Date(start);

/** Reports of earlier builds are left out. */
function testClasses(folder) {
  return (existsSync(folder) ? readdirSync(folder) : [])
    .filter((name) => name.startsWith("TEST-"))
    .map((name) => join(folder, name))
    .filter((file) => statSync(file).mtime >= since)
    .map((file) => /<testsuite [^>]*?\bname="([^"]+)"[^>]*?\btime="([\d.]+)"/.exec(readFileSync(file, "utf8")))
    .map(([, name, seconds]) => ({ name: name.replace("org.hito.", ""), seconds: Number(seconds) }));
}

/** ClassIsolation writes one line for each start: the time, and "shared" or the name of the test class. */
function contextStarts(log) {
  return (existsSync(log) ? readFileSync(log, "utf8") : "")
    .split("\n")
    .map((line) => line.split(" "))
    .filter(([time]) => new Date(time) >= since)
    .map(([, context]) => context);
}

const classes = ["surefire-reports", "failsafe-reports"].flatMap((folder) => testClasses(join(target, folder)));
const total = classes.reduce((sum, it) => sum + it.seconds, 0);
console.log(`${classes.length} test classes took ${Math.round(total)} s, added over all JVMs. The slowest, including any start of a context:`);
for (const it of classes.sort((a, b) => b.seconds - a.seconds).slice(0, SLOWEST)) {
  console.log(`${it.seconds.toFixed(0).padStart(6)} s  ${it.name}`);
}

const starts = contextStarts(join(target, "test-contexts.log"));
const own = starts.filter((context) => context !== "shared").sort();
console.log(`Spring contexts started: ${starts.length}, of which ${starts.length - own.length} shared and ${own.length} for one class.`);
if (own.length > 0) {
  console.log("  " + own.join(", "));
}
