/**
 * A client of Kubernetes that knows several API servers. It writes ConfigMaps and keeps a watch until SIGTERM, and then
 * prints what it has seen. Its argument is a JSON file with `servers`, and with `tls` or `token`.
 */
import { request } from "node:https";
import { createInterface } from "node:readline";
import { json } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";
import { readFileSync } from "node:fs";

const { servers, tls, token, prefix } = JSON.parse(readFileSync(process.argv[2], "utf8"));
const collection = "/api/v1/namespaces/default/configmaps";
const acknowledged = [];
const watched = new Set();
const state = { isEnding: false, rounds: 0, withoutReady: [], lists: 0 };

function send(server, path, body) {
  const headers = { "content-type": "application/json", ...(token && { authorization: `Bearer ${token}` }) };
  const method = body === undefined ? "GET" : "POST";
  return new Promise((resolve) => {
    const sent = request(
      server + path,
      { ...tls, rejectUnauthorized: false, headers, method, timeout: 20_000 },
      resolve,
    );
    sent.on("timeout", () => sent.destroy()).on("error", () => resolve(undefined));
    sent.end(body && JSON.stringify(body));
  });
}

const statusOf = async (...given) => (await send(...given))?.on("error", () => undefined).resume().statusCode;

async function write() {
  for (let count = 0; !state.isEnding; count += 1) {
    const name = `${prefix}-${count}`;
    if ((await statusOf(servers[count % servers.length], collection, { metadata: { name } })) === 201)
      acknowledged.push(name);
    await sleep(250);
  }
}

async function probe() {
  while (!state.isEnding) {
    const answers = await Promise.all(servers.map((server) => statusOf(server, "/readyz")));
    state.rounds += 1;
    if (!answers.includes(200)) state.withoutReady.push(`${new Date().toISOString()} ${answers.join()}`);
    await sleep(500);
  }
}

/** As a controller does: it continues at the last version, and lists again only when it is told to. */
async function follow(server, position) {
  if (position.version === undefined) {
    const { metadata, items } = await json(await send(server, collection));
    for (const item of items) watched.add(item.metadata.name);
    position.version = metadata.resourceVersion;
    state.lists += 1;
  }
  const input = await send(server, `${collection}?watch=1&resourceVersion=${position.version}`);
  if (input?.statusCode !== 200) return;
  for await (const line of createInterface({ input })) {
    const { type, object } = JSON.parse(line);
    position.version = type === "ERROR" ? undefined : object.metadata.resourceVersion;
    watched.add(object.metadata.name);
  }
}

async function watch() {
  const position = {};
  for (let turn = 0; ; turn += 1) {
    await follow(servers[turn % servers.length], position).catch(() => undefined);
    await sleep(200);
  }
}

process.on("SIGTERM", () => (state.isEnding = true));
void watch();
await Promise.all([write(), probe()]);
for (let tries = 0; tries < 120 && !watched.has(acknowledged.at(-1)); tries += 1) await sleep(500);
const stored = (await json(await send(servers[0], collection))).items.map(({ metadata }) => metadata.name);
const lost = acknowledged.filter((name) => !stored.includes(name));
const unwatched = acknowledged.filter((name) => !watched.has(name));
console.log(JSON.stringify({ ...state, acknowledged: acknowledged.length, lost, unwatched }));
process.exit(0);
