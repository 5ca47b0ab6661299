// Run by Maven as `node build.mjs <output folder> <class path>`, and with `--clients` or `--lint` instead by `mvn verify`. Only checks the version here: an old Node could not even read the rest.
const major = Number(process.versions.node.split(".")[0]);
if (major < 26) {
  console.error("Hito needs Node.js 26 or newer to build its pages; this is " + process.version + ".");
  process.exit(1);
}
import("./bundle.mjs")
  .then((bundle) => {
    const tasks = { "--clients": bundle.installClients, "--lint": bundle.lint };
    return (tasks[process.argv[2]] || bundle.build)(process.argv[2], process.argv[3]);
  })
  .catch((failure) => {
    console.error(failure.sentence || failure.stack || String(failure));
    process.exit(1);
  });
