/**
 * The script that the executable starts with. There, `require` has only Node's own modules, so this loads the bundled
 * files from the assets. One script with all code would be parsed at every start, which takes longer than most verbs.
 */
const { dirname } = require("node:path");
const { getAsset } = require("node:sea");
const { compileFunction } = require("node:vm");

const parameters = ["exports", "require", "module", "__filename", "__dirname"];
const loaded = new Map();

function load(name) {
  if (!name.startsWith("./")) return require(name);
  if (!loaded.has(name)) {
    const filename = `code/${name.slice(2)}`;
    const file = { exports: {} };
    loaded.set(name, file);
    const run = compileFunction(getAsset(filename, "utf8"), parameters, { filename });
    run(file.exports, load, file, process.execPath, dirname(process.execPath));
  }
  return loaded.get(name).exports;
}

load("./main.js");
