/** `node --import kill-after-step.mjs RELEASE/dist/cli/main.js`: ends with SIGKILL after a step of the kind KILL_AFTER. */
import { dirname, join } from "node:path";

const { kinds } = await import(join(dirname(process.argv[1]), "..", "steps", "kinds.js"));
const kind = kinds[process.env.KILL_AFTER];
const { run } = kind;
kind.run = async (...given) => {
  await run(...given);
  process.kill(process.pid, "SIGKILL");
};
