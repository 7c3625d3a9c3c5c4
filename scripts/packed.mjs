/** Packs the project and installs the package in an empty prefix, as for users. */
import { execFileSync } from "node:child_process";
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { project, run } from "./ready.mjs";

/** Runs `npm pack`. @returns the path of the tarball in this folder */
export function pack(folder) {
  mkdirSync(folder, { recursive: true });
  // The form of `--json` differs between versions of npm.
  const name = execFileSync("npm", ["pack", "--silent", "--ignore-scripts", "--pack-destination", folder], {
    cwd: project,
    encoding: "utf8",
  });
  return join(folder, name.trim());
}

/** Installs the package. @returns the path of its command, a JavaScript file */
export function installPacked(tarball, prefix) {
  mkdirSync(prefix, { recursive: true });
  run("npm", ["install", "--prefix", prefix, "--no-audit", "--no-fund", "--silent", tarball], { cwd: prefix });
  return join(prefix, "node_modules", "quorate", "dist", "cli", "main.js");
}

/**
 * Runs every verb with `--help`, and creates a plan for three members on this machine.
 * @param node the command that runs Node, such as ["node"]
 * @param command the JavaScript file that it runs; undefined for the executable
 * @param cwd an empty folder
 * @param everyVerb whether the verbs are run with `--help`
 * @returns the verbs that it lists
 * @throws Error with the command that failed
 */
export function tryPacked(node, command, cwd, { everyVerb = true } = {}) {
  mkdirSync(cwd, { recursive: true });
  const [program, ...words] = command === undefined ? node : [...node, command];
  const quorate = (args, expected) => {
    try {
      return execFileSync(program, [...words, ...args], { cwd, encoding: "utf8", stdio: "pipe", timeout: 300_000 });
    } catch (error) {
      if (error.status === expected) return error.stdout;
      const output = `${error.stdout ?? ""}${error.stderr ?? ""}`.trim();
      throw new Error(`quorate ${args.join(" ")} ended with ${error.status ?? error.signal}: ${output}`, {
        cause: error,
      });
    }
  };
  const help = quorate(["--help"], 0);
  const verbs = [...help.matchAll(/^ {2}([a-z][a-z-]*)/gm)].map(([, verb]) => verb);
  if (verbs.length < 10) throw new Error(`quorate --help lists only ${verbs.length} verbs:\n${help}`);
  for (const verb of everyVerb ? verbs : []) {
    const text = quorate([verb, "--help"], 0);
    if (!text.includes("Usage")) throw new Error(`quorate ${verb} --help printed no usage:\n${text}`);
  }
  quorate(["init", "--hosts", "local", "--etcd", "3.5.30"], 0);
  const plan = quorate(["plan"], 2);
  if (!plan.includes("start the first member")) throw new Error(`quorate plan printed no plan:\n${plan}`);
  return verbs;
}
