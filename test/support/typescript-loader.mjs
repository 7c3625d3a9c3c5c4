/**
 * Enables Node to run this project's TypeScript files: `node --import ./typescript-loader.mjs file.ts`. Node itself
 * only strips types, which is not enough for enums and parameter properties.
 */
import { createHash, randomUUID } from "node:crypto";
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { createRequire, registerHooks } from "node:module";
import { join } from "node:path";

/** Compiling takes seconds, and tests that kill quorate start it hundreds of times. */
const cache = join(import.meta.dirname, "../../node_modules/.cache/typescript-loader");

registerHooks({ resolve, load });

function resolve(specifier, context, next) {
  if (/^\.{1,2}\/.*\.js$/.test(specifier) && context.parentURL?.endsWith(".ts")) {
    return next(specifier.replace(/\.js$/, ".ts"), context);
  }
  return next(specifier, context);
}

function load(url, context, next) {
  if (!url.endsWith(".ts")) return next(url, context);
  const source = readFileSync(new URL(url), "utf8");
  const path = join(cache, createHash("sha256").update(source).digest("hex"));
  const compiled = existsSync(path) ? readFileSync(path, "utf8") : compile(source, path);
  return { format: "module", source: compiled, shortCircuit: true };
}

function compile(source, path) {
  const ts = createRequire(import.meta.url)("typescript");
  const { outputText } = ts.transpileModule(source, {
    compilerOptions: { module: ts.ModuleKind.ESNext, target: ts.ScriptTarget.ES2025 },
  });
  const part = `${path}.${randomUUID()}`;
  try {
    mkdirSync(cache, { recursive: true });
    writeFileSync(part, outputText);
    renameSync(part, path);
  } catch {
    // Some tests run as a user who may not write here.
  }
  return outputText;
}
