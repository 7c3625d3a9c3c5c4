/** A log also tells of members that the cluster no longer has. */
import { expect, test } from "vitest";
import { rosterOf } from "../../src/engine/diagnosis/judges/peers/roster.ts";
import { jsonLine, read } from "../doctor/logs/reading.ts";

const urlOf = (index: number) => `http://10.0.0.${index + 1}:2380`;

/** One process of the first member, which has served. */
function runWith(second: number, ids: readonly string[], hasConfiguration: boolean): string[] {
  const voters = ids.map((id) => Number.parseInt(id, 16)).join(" ");
  return [
    jsonLine(second, "info", "starting an etcd server", { name: "m1", "initial-advertise-peer-urls": [urlOf(0)] }),
    ...(hasConfiguration ? [jsonLine(second, "info", `${ids[0]} switched to configuration voters=(${voters})`)] : []),
    ...ids.map((id, index) =>
      jsonLine(second, "info", "added remote peer", { "remote-peer-id": id, "remote-peer-urls": [urlOf(index)] }),
    ),
    jsonLine(second + 1, "info", "ready to serve client requests"),
  ];
}

test.each([
  ["five became three", ["a1", "a2", "a3", "a4", "a5"], true],
  ["Raft's lines are left out", ["a1", "a2", "a3"], false],
])("the members from before a restore do not count, where %s", async (_, before, hasConfiguration) => {
  const lines = [...runWith(0, before, hasConfiguration), ...runWith(30, ["b1", "b2", "b3"], hasConfiguration)];
  const { members } = await read(lines.join("\n"));
  const roster = rosterOf({ at: 0, access: { kind: "files", flags: "" }, sources: [], members });
  expect(roster.map(({ id }) => id)).toEqual(["b1", "b2", "b3"]);
});
