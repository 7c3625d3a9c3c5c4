/** Enables Node to run this project's TypeScript files: `node --import ./typescript-loader.mjs file.ts`. */
import { createHash, randomUUID } from "node:crypto";
import { mkdir, readFile, rename, writeFile } from "node:fs/promises";
import { createRequire, register } from "node:module";
import { join } from "node:path";
import { isMainThread } from "node:worker_threads";

/** Compiling takes seconds, and tests that kill quorate start it hundreds of times. */
const cache = join(import.meta.dirname, "../../node_modules/.cache/typescript-loader");

if (isMainThread) register(import.meta.url);

export async function resolve(specifier, context, next) {
  if (/^\.{1,2}\/.*\.js$/.test(specifier) && context.parentURL?.endsWith(".ts")) {
    return next(specifier.replace(/\.js$/, ".ts"), context);
  }
  return next(specifier, context);
}

export async function load(url, context, next) {
  if (!url.endsWith(".ts")) return next(url, context);
  const source = await readFile(new URL(url), "utf8");
  const path = join(cache, createHash("sha256").update(source).digest("hex"));
  const compiled = await readFile(path, "utf8").catch(() => compile(source, path));
  return { format: "module", source: compiled, shortCircuit: true };
}

async function compile(source, path) {
  const ts = createRequire(import.meta.url)("typescript");
  const { outputText } = ts.transpileModule(source, {
    compilerOptions: { module: ts.ModuleKind.ESNext, target: ts.ScriptTarget.ES2022 },
  });
  const part = `${path}.${randomUUID()}`;
  await mkdir(cache, { recursive: true })
    .then(() => writeFile(part, outputText))
    .then(() => rename(part, path))
    .catch(() => undefined); // Some tests run as a user who may not write here.
  return outputText;
}
