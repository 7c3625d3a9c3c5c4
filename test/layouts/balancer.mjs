/**
 * A TCP balancer. Its arguments are its address, its port, and a JSON file with the targets, which it reads for each
 * connection. It takes the targets in turn, and skips those that refuse.
 */
import { readFileSync } from "node:fs";
import { connect, createServer } from "node:net";

const [address, port, file] = process.argv.slice(2);
let turn = 0;

function forward(near, [target, ...others]) {
  if (target === undefined) return void near.destroy();
  const far = connect(target);
  far.once("error", () => forward(near, others));
  far.once("connect", () => {
    far.removeAllListeners("error").on("error", () => near.destroy());
    near.on("close", () => far.destroy());
    near.pipe(far).pipe(near);
  });
}

createServer((near) => {
  const targets = JSON.parse(readFileSync(file, "utf8"));
  const first = turn++ % targets.length;
  near.on("error", () => undefined);
  forward(near, [...targets.slice(first), ...targets.slice(0, first)]);
}).listen(Number(port), address);

// It ends with the process that has started it.
process.stdin.on("end", () => process.exit()).resume();
