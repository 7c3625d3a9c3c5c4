/** A container's version, where its tag does not name one and its entry script is slow. */
import { expect, test } from "vitest";
import { searchEngines } from "../../src/adapters/host/places/container/engine/find.ts";
import { membersOf } from "../../src/jobs/connect/workload/members.ts";
import { readStart } from "../../src/jobs/connect/workload/read-start.ts";
import { container } from "../containers/found.ts";
import { mockEngine } from "../containers/mock-engine.ts";
import { startLogOf } from "./start-log.ts";

const final = { arguments: ["etcd", "--data-dir=/data/x"], environment: {}, directory: "/" };
const started = startLogOf({ final, settings: { name: "a", "data-dir": "/data/x" } }, "3.5.13");
const printing = started.map((line) => `echo '${line}'`).join("; ");

async function memberWith(logBranches: string) {
  const inspected = {
    Name: "/kv",
    Path: "/entrypoint.sh",
    Args: ["etcd"],
    State: { Status: "restarting", StartedAt: "2026-01-01T00:00:00Z" },
    Config: { Image: "etcd:3.5" },
    Mounts: [{ Type: "volume", Destination: "/data" }],
  };
  const branches = `"inspect "*) echo '${JSON.stringify([inspected])}' ;;\n${logBranches}`;
  const search = await searchEngines(undefined, mockEngine({ flags: [], branches }));
  try {
    return membersOf(await Promise.all(search.containers.map(readStart)))[0];
  } finally {
    await search.close();
  }
}

test.each([
  ["an earlier start of a crash loop", `"logs --tail="*) ${printing} ;;`],
  ["a start after two minutes", `"logs --since="*) case "$3" in *T00:10:*) ${printing} ;; esac ;;`],
])("%s tells the version and the directory", async (_, branches) => {
  expect(await memberWith(branches)).toMatchObject({ version: "3.5.13", storage: { data: "/data/x" } });
});

test("without a log, Bitnami's image tells the version", async () => {
  const found = container("a", { image: "bitnami/etcd:3.5", command: [], environment: { APP_VERSION: "3.5.21" } });
  expect(membersOf([await readStart(found)])[0]?.version).toBe("3.5.21");
});
