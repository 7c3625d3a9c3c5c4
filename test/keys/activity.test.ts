import { expect, it } from "vitest";
import { metricsIn } from "../../src/adapters/etcd/metrics.ts";
import { Event, Event_EventType } from "../../src/adapters/etcd/proto/kv.ts";
import { styleOf } from "../../src/cli/terminal.ts";
import { requestsBetween } from "../../src/data/keys/usage/request-counts.ts";
import { WriteTally } from "../../src/data/keys/usage/write-tally.ts";
import { decodeObject } from "../../src/data/kubernetes/decode/decode-object.ts";
import { listAt, textAt } from "../../src/data/kubernetes/json.ts";
import { activityLines } from "../../src/render/activity-text.ts";
import { stored } from "../kubernetes/captured.ts";

const now = Date.parse("2026-03-14T09:30:00Z");
const put = (key: string, value: string | Uint8Array): Event =>
  Event.create({ kv: { key: Buffer.from(key), value: Buffer.from(value) } });
const managed = (agesInSeconds: Record<string, number>): string => {
  const managedFields = Object.entries(agesInSeconds).map(([manager, age]) => ({
    manager,
    time: new Date(now - 1_000 * age).toISOString(),
  }));
  return JSON.stringify({ kind: "Widget", metadata: { managedFields } });
};
const reading = (started: number, puts: number) =>
  metricsIn(
    `process_start_time_seconds ${started}\ngrpc_server_started_total{grpc_method="Put",grpc_type="unary"} ${puts}\n`,
  );

it("names the newest manager of an object, all that are as new, and none that is old", () => {
  const tally = new WriteTally({});
  const key = "/registry/example.com/widgets/shop/a";
  const all: Record<string, number>[] = [{ helm: 900, operator: 0 }, { operator: 1 }, { b: 0, a: 0 }, { helm: 900 }];
  for (const ages of all) tally.add(put(key, managed(ages)), now);
  expect(tally.result().writers).toEqual([
    { managers: ["operator"], resource: "widgets.example.com", puts: 2 },
    { managers: ["a", "b"], resource: "widgets.example.com", puts: 1 },
    { managers: [], resource: "widgets.example.com", puts: 1 },
  ]);
});

it("reads the writer of a Deployment that an API server has stored, and leaves other namespaces out", () => {
  const [key = "", value = Buffer.of()] = [...stored].find(([name]) => name.includes("/deployments/shop/")) ?? [];
  const times = listAt(decodeObject(value).object, "metadata", "managedFields").map((one) => textAt(one, "time"));
  const tally = new WriteTally({ objects: { namespace: "shop" } });
  for (const name of [key, key.replace("/shop/", "/other/")]) tally.add(put(name, value), Date.parse(times[0] ?? ""));
  expect(tally.result()).toMatchObject({
    prefixes: [{ resource: "deployments", puts: 1 }],
    writers: [{ managers: expect.arrayContaining(["kube-controller-manager"]), puts: 1 }],
  });
});

it("prints rates, and counts no requests of a member that has restarted or has no metrics", () => {
  const tally = new WriteTally({ depth: 1 });
  for (let count = 0; count < 1_000; count += 1) tally.add(put("/app/hot", "12"), now);
  tally.add(Event.create({ type: Event_EventType.DELETE, kv: { key: Buffer.from("/b/\u001b") } }), now);
  const requests = requestsBetween([
    { endpoint: "a", before: reading(1, 50), after: reading(1, 1_050) },
    { endpoint: "b", before: reading(1, 50), after: reading(2, 60) },
    { endpoint: "c", before: undefined, after: reading(1, 60) },
  ]);
  const activity = { source: "cluster demo", seconds: 10, ...tally.result(), ...requests };
  expect(activityLines(activity, { style: styleOf(false), width: 80 })).toMatchInlineSnapshot(`
    [
      "10.0 s of cluster demo",
      "",
      "PUTS/S  DELETES/S  SIZE/S  PREFIX",
      " 100.0        0.0   1 KiB  /app/",
      "   0.0        0.1     0 B  /b/",
      " 100.0        0.1   1 KiB  (total)",
      "",
      "PUTS/S  DELETES/S  SIZE/S  BUSIEST KEYS",
      " 100.0        0.0   1 KiB  /app/hot",
      "   0.0        0.1     0 B  /b/\\x1b",
      "",
      "REQUESTS/S  METHOD",
      "     100.0  Put",
      "",
      "Requests are those to a, for all keys. The metrics of b, c gave no count of",
      "requests.",
    ]
  `);
});
