import { mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import { setTimeout as pause } from "node:timers/promises";

const POLL_MILLIS = 100;

/** Runs the work when no other living process holds the lock file. */
export async function withLock(file, work) {
  mkdirSync(dirname(file), { recursive: true });
  while (!acquire(file)) {
    await pause(POLL_MILLIS);
  }
  try {
    return await work();
  } finally {
    rmSync(file, { force: true });
  }
}

function acquire(file) {
  try {
    writeFileSync(file, String(process.pid), { flag: "wx" });
    return true;
  } catch (failure) {
    if (failure.code !== "EEXIST") {
      throw failure;
    }
    return holderHasEnded(file);
  }
}

function holderHasEnded(file) {
  try {
    return !process.kill(Number(readFileSync(file, "utf8")), 0);
  } catch {
    return true;
  }
}
