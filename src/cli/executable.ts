/**
 * What the executable starts with, as CommonJS (scripts/bundle.mjs). Node's `require` cannot load the files that are in
 * an executable, and as a single script the command line takes seven times as long to start: 0.6 s in place of 0.08 s.
 */
import { getAsset } from "node:sea";
import { compileFunction } from "node:vm";

const modules = new Map<string, { exports: unknown }>();

function load(name: string): unknown {
  if (!name.startsWith("./")) return require(name);
  const known = modules.get(name);
  if (known !== undefined) return known.exports;
  const module = { exports: {} };
  const path = `code/${name.slice(2)}`;
  const filename = `${__dirname}/${path}`;
  const run = compileFunction(getAsset(path, "utf8"), ["exports", "require", "module", "__filename", "__dirname"], {
    filename,
  });
  // The bundled files form no circle, so one that has thrown need not be remembered.
  Reflect.apply(run, module.exports, [module.exports, load, module, filename, __dirname]);
  modules.set(name, module);
  return module.exports;
}

load("./main.js");
