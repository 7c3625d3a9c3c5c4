/**
 * A client inside the lab's network, close to the hosts. It takes etcdctl's variables.
 *   fill COUNT    writes that many keys
 *   settle        waits until every endpoint serves, and leaves the WAL as a health check does
 *   busy          writes until a write fails, and prints a line once it is under way
 *   first-write   prints a line when it begins to try, and another one when a write has succeeded
 */
import { readFileSync } from "node:fs";
import { openClient } from "../../test/etcd-client/client.ts";
import { untilServing } from "../anchors/raw-read.ts";
import { askForAlarms } from "../ask-for-alarms.ts";
import { fillLikeKubernetes } from "../kubernetes-keys.ts";
import { keepWriting } from "../outage.ts";

const variable = (name: string): string => process.env[`ETCDCTL_${name}`] ?? "";
const pem = (name: string): string => readFileSync(variable(name), "utf8");
const identity = { ca: pem("CACERT"), cert: pem("CERT"), key: pem("KEY") };
const urls = variable("ENDPOINTS").split(",");
const [first = ""] = urls;
const [job, count] = process.argv.slice(2);

switch (job) {
  case "fill":
    await fillLikeKubernetes(first, identity, Number(count));
    break;
  case "settle":
    await Promise.all(urls.map((url) => untilServing(url, identity)));
    await askForAlarms(first, identity);
    break;
  case "busy": {
    const client = openClient(first, { tls: async () => identity });
    for (let write = 1; ; write += 1) {
      await client.kv.put("bench/busy", `${write}`);
      if (write === 500) console.log("writing");
    }
  }
  case "first-write": {
    const writes = keepWriting(urls, identity);
    console.log("trying");
    await writes.firstAfter(0);
    console.log("written");
    break;
  }
  default:
    throw new Error(`there is no job ${job}`);
}
process.exit(0);
