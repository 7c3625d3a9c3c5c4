/**
 * The check for v2 keys on this machine, with fake etcdutl programs; test/changes runs the real one.
 * @module-tag slow
 */
import { chmod, mkdir, readdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { localTrial, type LocalTrial } from "./local-trial.ts";

describe("the check for keys of the v2 API", () => {
  let trial: LocalTrial;
  beforeEach(async () => {
    trial = await localTrial();
    await mkdir(trial.state, { recursive: true });
    for (const folder of ["data/member/snap", "data/member/wal", "log"])
      await mkdir(join(trial.folder, folder), { recursive: true });
    await writeFile(join(trial.folder, "data/member/snap/1-2.snap"), "snapshot");
    await writeFile(join(trial.folder, "data/member/snap/db.tmp.7"), "being defragmented");
    await writeFile(join(trial.folder, "data/member/wal/0-0.wal"), "beside the data");
    await writeFile(join(trial.folder, "log/0-0.wal"), "in a place of its own");
  });
  afterEach(() => trial.remove());

  /** @param lines body of the fake etcdutl; $f is the folder that it checks */
  async function check(lines: readonly string[], wal?: string): Promise<string> {
    const etcdutl = join(trial.folder, "etcdutl");
    const begin = ["#!/bin/sh", '[ "$1 $2 $3" = "check v2store --data-dir" ] || exit 9', "f=$4"];
    await writeFile(etcdutl, [...begin, ...lines, ""].join("\n"));
    await chmod(etcdutl, 0o755);
    let result = "nothing";
    const data = join(trial.folder, "data");
    await trial
      .open()
      .act([{ do: "check-v2-store", etcdutl, data, wal, state: trial.state, answer: (text) => (result = text) }]);
    return result;
  }

  it("is clean when etcdutl succeeds with the snapshots and the log", async () => {
    expect(await check(['[ "$(cat "$f"/member/snap/* "$f"/member/wal/*)" = "snapshotbeside the data" ]'])).toBe(
      "clean",
    );
    expect(await check(['[ "$(cat "$f"/member/wal/*)" = "in a place of its own" ]'], join(trial.folder, "log"))).toBe(
      "clean",
    );
  });

  it("returns etcdutl's message when it fails", async () => {
    expect(await check(["echo detected >&2; exit 1"])).toBe("detected");
  });

  it("runs etcdutl again after a failure, because files may be removed while it reads them", async () => {
    const tries = join(trial.folder, "tries");
    expect(await check([`echo >>${tries}; [ "$(wc -l <${tries})" = 2 ]`])).toBe("clean");
  });

  it("keeps the member's files when etcdutl renames or removes them", async () => {
    expect(
      await check(['mv "$f"/member/snap/1-2.snap "$f"/member/snap/1-2.snap.broken; rm -f "$f"/member/wal/*']),
    ).toBe("clean");
    expect(await readdir(join(trial.folder, "data/member/snap"))).toEqual(["1-2.snap", "db.tmp.7"]);
    expect(await readFile(join(trial.folder, "data/member/wal/0-0.wal"), "utf8")).toBe("beside the data");
    expect((await readdir(trial.state)).filter((name) => name.includes("v2store"))).toEqual([]);
  });

  it("reports a missing etcdutl", async () => {
    let result = "";
    const etcdutl = join(trial.folder, "none");
    await trial.open().act([
      {
        ...{ do: "check-v2-store", etcdutl, data: trial.folder, wal: undefined, state: trial.state },
        answer: (text: string) => (result = text),
      },
    ]);
    expect(result).toBe("missing");
  });
});
