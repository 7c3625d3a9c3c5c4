/**
 * Asks each API server whether it is ready, twice a second, and writes a ConfigMap through a ready one. It prints a
 * line of JSON for each round. Its arguments are the file of the CA, the token, and the servers' URLs.
 */
import { readFileSync } from "node:fs";
import { request } from "node:https";
import { setTimeout as sleep } from "node:timers/promises";

const [caFile, token, ...servers] = process.argv.slice(2);
const ca = readFileSync(caFile);
const headers = { "content-type": "application/json", authorization: `Bearer ${token}` };

/** @returns the status, or 0 if there is no answer */
function send(url, body) {
  return new Promise((resolve) => {
    const sent = request(url, { ca, headers, method: body ? "POST" : "GET", timeout: 5000 }, (answer) =>
      resolve(answer.on("error", () => undefined).resume().statusCode),
    );
    sent.on("timeout", () => sent.destroy()).on("error", () => resolve(0));
    sent.end(body && JSON.stringify(body));
  });
}

// It ends with the process that has started it.
process.stdin.on("end", () => process.exit()).resume();

for (let round = 0; ; round += 1) {
  const began = Date.now();
  const ready = await Promise.all(servers.map(async (server) => (await send(`${server}/readyz`)) === 200));
  const usable = servers.filter((_, at) => ready[at]);
  const name = `round-${round}`;
  const url = `${usable[round % usable.length]}/api/v1/namespaces/default/configmaps`;
  const isWritten = usable.length > 0 && (await send(url, { metadata: { name } })) === 201;
  console.log(JSON.stringify({ began, ended: Date.now(), ready, written: isWritten ? name : undefined }));
  await sleep(500);
}
