/** `node --import kill-after-step.mjs RELEASE/dist/cli/main.js`: ends with SIGKILL after a step of the kind KILL_AFTER. */
import { existsSync } from "node:fs";
import { dirname, join } from "node:path";

const places = ["steps/kinds.js", "engine/steps/kinds.js"].map((path) => join(dirname(process.argv[1]), "..", path));
const { kinds } = await import(places.find((path) => existsSync(path)));
const kind = kinds[process.env.KILL_AFTER];
const { run } = kind;
kind.run = async (...given) => {
  await run(...given);
  process.kill(process.pid, "SIGKILL");
};
