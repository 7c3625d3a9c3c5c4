#!/usr/bin/env node
/**
 * What the package and the executable start with. It loads the bundled files of the command line itself, so that it can
 * give V8 their compiled code. scripts/bundle.mjs makes CommonJS of both, and only in that form does this file run.
 */
import { readFileSync } from "node:fs";
import { CodeCache, codeCacheRoot } from "./code-cache.js";

type ModuleFunction = (exports: unknown, require: unknown, module: unknown, file: string, folder: string) => void;

const sea = process.getBuiltinModule("node:sea");

const folder = `${__dirname}/code`;

const sourceOf = (name: string): Buffer =>
  sea.isSea() ? Buffer.from(sea.getAsset(`code/${name}`)) : readFileSync(`${folder}/${name}`);

const entry = "main.js";
// The entry names other files by the digests of their content, and so it differs from build to build.
const cache = new CodeCache(codeCacheRoot(process.env), sourceOf(entry));
const modules = new Map<string, { exports: unknown }>();

function load(name: string): unknown {
  const known = modules.get(name);
  if (known !== undefined) return known.exports;
  const module = { exports: {} };
  modules.set(name, module);
  const path = `${folder}/${name}`;
  try {
    const run = cache.compile(name, sourceOf(name), path).runInThisContext() as ModuleFunction;
    run(module.exports, requireInBundle, module, path, folder);
  } catch (error) {
    // The next to require it must get this error too, and not half of its exports.
    modules.delete(name);
    throw error;
  }
  return module.exports;
}

/** In the executable, `require` has only Node's own modules. */
const requireInBundle = (name: string): unknown => (name.startsWith("./") ? load(name.slice(2)) : require(name));

process.once("exit", () => cache.fill());
load(entry);
