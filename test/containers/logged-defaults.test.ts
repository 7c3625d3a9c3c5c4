import { expect, test } from "vitest";
import { readStart } from "../../src/use-cases/workload/read-start.js";
import { pod } from "./found.js";

test("behind a script, the defaults that etcd logs are no settings", async () => {
  const line = JSON.stringify({
    level: "info",
    ts: "2026-01-01T00:00:00.000Z",
    caller: "embed/etcd.go:311",
    msg: "starting an etcd server",
    "etcd-version": "3.5.30",
    name: "a",
    "data-dir": "/data",
    "initial-advertise-peer-urls": ["http://localhost:2380"],
    "initial-cluster": "",
  });
  const { settings } = await readStart({ ...pod("a", { command: ["/start.sh"] }), readLogStart: async () => [line] });
  expect(settings).toEqual({ name: "a", "data-dir": "/data" });
});
