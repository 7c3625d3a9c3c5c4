import { expect, it } from "vitest";
import { IncidentLog } from "../../src/serve/monitor/heal/incident-log.ts";
import type { Watched } from "../../src/serve/monitor/watched.ts";

it("has the run that has ended the trouble, and none that began afterwards", () => {
  const log = new IncidentLog({ memory: {}, examiner: {}, wake() {} } as unknown as Watched);
  const note = (run: string, at: number): void =>
    log.noteRun({ run, at, command: run, operator: "me", outcome: "done", steps: 1 });
  log.follow({ topic: "members", text: "no member serves" }, 0, false);
  const during = Date.now();
  log.follow(undefined, Infinity, false);
  note("restore", during);
  note("compact", Date.now() + 1_000);
  expect(log.open?.entries.flatMap(({ run }) => run ?? [])).toEqual(["restore", "restore"]);
});
