import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";

/** @returns the digest of a file, in hexadecimal digits */
export const sha256Of = (file) => createHash("sha256").update(readFileSync(file)).digest("hex");
