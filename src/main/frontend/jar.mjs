import { readFileSync } from "node:fs";
import { inflateRawSync } from "node:zlib";

const END_OF_DIRECTORY = Buffer.from("PK\x05\x06", "latin1");
const DIRECTORY_ENTRY = 0x02014b50;
const STORED = 0;

/** Returns the texts of a jar's entries whose names pass the test. Node's zip reader is experimental; the offsets are those of the zip format. */
export function textsInJar(file, wanted) {
  const zip = readFileSync(file);
  const texts = [];
  let entry = zip.readUInt32LE(zip.lastIndexOf(END_OF_DIRECTORY) + 16);
  while (zip.readUInt32LE(entry) === DIRECTORY_ENTRY) {
    const nameEnd = entry + 46 + zip.readUInt16LE(entry + 28);
    if (wanted(zip.toString("utf8", entry + 46, nameEnd))) {
      const header = zip.readUInt32LE(entry + 42);
      const start = header + 30 + zip.readUInt16LE(header + 26) + zip.readUInt16LE(header + 28);
      const data = zip.subarray(start, start + zip.readUInt32LE(entry + 20));
      texts.push((zip.readUInt16LE(entry + 10) === STORED ? data : inflateRawSync(data)).toString("utf8"));
    }
    entry = nameEnd + zip.readUInt16LE(entry + 30) + zip.readUInt16LE(entry + 32);
  }
  return texts;
}
