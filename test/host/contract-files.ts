/** The part of the host contract about observations and files. */
import { buffer } from "node:stream/consumers";
import { filesIn, streamFile } from "../../src/adapters/host/stream-file.ts";
import { expect, it } from "vitest";
import type { HostAction } from "../../src/adapters/host/host.ts";
import { sha256, toolsFor, type Trial } from "./trial.ts";

export function fileContract(current: () => Trial): void {
  const { at, put, folder, observe, failure } = toolsFor(current);

  it("reports architecture, memory, addresses and clock skew", async () => {
    const observed = await observe();
    expect(observed.arch).toMatch(/^[a-z0-9_]+$/);
    expect(observed.memoryTotal).toBeGreaterThan(1e6);
    expect(observed.addresses).toContain("127.0.0.1");
    expect(Math.abs(observed.clockSkew ?? Infinity)).toBeLessThan(60_000);
  });

  it("reports whether a user exists", async () => {
    expect((await observe()).userExists).toBe(true);
    expect((await observe({ user: "nobody-of-that-name" })).userExists).toBe(false);
  });

  it("reports no entry for an absent path", async () => {
    const path = at("absent");
    const observed = await observe({ texts: [path], stats: [path], digests: [path], releases: [path] });
    expect([observed.texts, observed.stats, observed.digests, observed.releases]).toEqual([{}, {}, {}, {}]);
  });

  it("lists sealed releases of any version, folders that were moved aside, and units that use the binaries", async () => {
    const moved = ["data.aside-1", "data.removed-2"];
    const folders = ["bin", "bin/etcd-v9.9.9", "bin/etcd-v9.9.8", "units", "data", ...moved];
    const unit = `ExecStart=${at("bin")}/etcd-v9.9.9/etcd\n`;
    await current().host.act([
      ...folders.map((path) => folder(path)),
      put("bin/etcd-v9.9.9/manifest", "x"),
      put("units/one.service", unit),
      put("units/two.service", unit.replace("bin", "elsewhere")),
    ]);
    const service = { ...current().service, unitPath: at("units/none.service") };
    const observed = await observe({ service, binaries: at("bin") });
    expect(observed.releases).toEqual({ [at("bin/etcd-v9.9.9")]: "unchecked" });
    expect(observed.moved).toEqual(moved.map(at));
    expect(observed.binaryUsers).toEqual([{ unit: at("units/one.service") }]);
    await current().host.act([{ do: "remove", path: at("bin") }]);
    const after = await observe({ service, binaries: at("bin") });
    expect([after.releases, after.binaryUsers]).toEqual([{}, []]);
  });

  it("writes a file with its content, mode and owner", async () => {
    await current().host.act([put("file", "hello\nworld", "0640")]);
    const observed = await observe({ texts: [at("file")], stats: [at("file")], digests: [at("file")] });
    expect(observed.texts[at("file")]).toBe("hello\nworld");
    expect(observed.digests[at("file")]).toBe(sha256("hello\nworld"));
    expect(observed.stats[at("file")]).toEqual({
      kind: "file",
      mode: "0640",
      owner: current().owner,
      group: current().group,
      size: 11,
      target: undefined,
    });
  });

  it("writes an empty file", async () => {
    await current().host.act([put("empty", "")]);
    expect((await observe({ texts: [at("empty")] })).texts[at("empty")]).toBe("");
  });

  it("replaces a file", async () => {
    await current().host.act([put("file", "one")]);
    await current().host.act([put("file", "two")]);
    expect((await observe({ texts: [at("file")] })).texts[at("file")]).toBe("two");
  });

  it("keeps the old file when the digest of the new one does not match", async () => {
    await current().host.act([put("file", "old")]);
    const error = await failure(current().host.act([{ ...put("file", "new"), sha256: sha256("other") } as HostAction]));
    expect(error.code).toBe("E_HOST_DIGEST");
    expect((await observe({ texts: [at("file")] })).texts[at("file")]).toBe("old");
  });

  it("stops at the first action that fails", async () => {
    const error = await failure(current().host.act([put("a", "1"), put("no/such/folder", "2"), put("b", "3")]));
    expect(error.code).toBe("E_HOST_COMMAND");
    const observed = await observe({ texts: [at("a"), at("b")] });
    expect(observed.texts).toEqual({ [at("a")]: "1" });
  });

  it("stops when the content of a file cannot be read", async () => {
    const broken = { ...put("b", "2"), bytes: () => Promise.reject(new Error("no such binary")) } as HostAction;
    const before = [put("a", "1"), folder("between")];
    await expect(current().host.act([...before, broken, put("c", "3")])).rejects.toThrow("no such binary");
    expect((await observe({ texts: [at("a"), at("b"), at("c")] })).texts).toEqual({ [at("a")]: "1" });
  });

  it("writes several files of a folder, each with its content and mode", async () => {
    const texts = { a: "one\n", b: "", c: "\0two\n\n", "with blank": "3" };
    await current().host.act([
      put("a", texts.a, "0600"),
      put("b", texts.b, "0644"),
      put("c", texts.c, "0600"),
      put("with blank", texts["with blank"]),
    ]);
    const paths = Object.keys(texts).map(at);
    const observed = await observe({ digests: paths, stats: paths });
    expect(observed.digests).toEqual(
      Object.fromEntries(Object.entries(texts).map(([name, text]) => [at(name), sha256(text)])),
    );
    expect(paths.map((path) => observed.stats[path]?.mode)).toEqual(["0600", "0644", "0600", "0644"]);
  });

  it("keeps the old file when the digest of one of several does not match", async () => {
    await current().host.act([put("b", "old")]);
    const changed = { ...put("b", "new"), sha256: sha256("other") } as HostAction;
    const error = await failure(current().host.act([put("a", "1"), changed, put("c", "3")]));
    expect(error.code).toBe("E_HOST_DIGEST");
    const observed = await observe({ texts: [at("b"), at("c")] });
    expect(observed.texts).toEqual({ [at("b")]: "old" });
  });

  it("reports progress while it sends a large file", async () => {
    const bytes = new Uint8Array(3_000_000).fill(7);
    const sent: number[] = [];
    const action: HostAction = {
      do: "put-file",
      path: at("large"),
      mode: "0644",
      owner: current().owner,
      group: current().group,
      sha256: sha256(bytes),
      bytes: async () => bytes,
    };
    await current().host.act([action], (count) => sent.push(count));
    expect(sent.at(-1)).toBe(3_000_000);
    expect(sent).toEqual(sent.toSorted((a, b) => a - b));
    expect((await observe({ stats: [at("large")] })).stats[at("large")]?.size).toBe(3_000_000);
  });

  it("copies a program of the host, if it has the digest", async () => {
    const { host, owner, group } = current();
    await host.act([put("own", "a program", "0755")]);
    const copy = { do: "copy-program", from: at("own"), path: at("copy"), owner, group } as const;
    await expect(host.act([{ ...copy, sha256: sha256("another") }])).rejects.toMatchObject({ code: "E_HOST_DIGEST" });
    await host.act([{ ...copy, sha256: sha256("a program") }]);
    const { texts, stats } = await observe({ texts: [at("copy")], stats: [at("copy")] });
    expect([texts[at("copy")], stats[at("copy")]?.mode]).toEqual(["a program", "0755"]);
  });

  it("creates folders, and changes the mode of existing ones", async () => {
    await current().host.act([folder("deep/er", "0700")]);
    await current().host.act([folder("deep/er", "0750")]);
    expect((await observe({ stats: [at("deep/er")] })).stats[at("deep/er")]).toMatchObject({
      kind: "dir",
      mode: "0750",
      owner: current().owner,
    });
  });

  it("creates a link, and replaces its target", async () => {
    await current().host.act([folder("one"), folder("two"), { do: "link", path: at("live"), target: at("one") }]);
    await current().host.act([{ do: "link", path: at("live"), target: at("two") }]);
    expect((await observe({ stats: [at("live")] })).stats[at("live")]).toMatchObject({
      kind: "link",
      target: at("two"),
    });
  });

  it("reads a file through a link to its folder", async () => {
    await current().host.act([
      folder("one"),
      put("one/ca.pem", "pem"),
      { do: "link", path: at("live"), target: at("one") },
    ]);
    expect((await observe({ texts: [at("live/ca.pem")] })).texts[at("live/ca.pem")]).toBe("pem");
  });

  it("moves a folder aside, and does nothing the second time", async () => {
    await current().host.act([folder("data"), put("data/x", "1")]);
    const move: HostAction = { do: "move-aside", path: at("data"), to: at("data.old") };
    await current().host.act([move]);
    await current().host.act([move]);
    const observed = await observe({ texts: [at("data.old/x")] });
    expect([observed.data.kind, observed.texts[at("data.old/x")]]).toEqual(["absent", "1"]);
  });

  it("follows a link at the data path: reports, moves aside and empties its target", async () => {
    await current().host.act([
      ...[folder("disk", "0700"), put("disk/x", "1"), folder("kept"), put("kept/y", "2")],
      ...[{ do: "link", path: at("data"), target: at("disk") } as const],
      ...[{ do: "link", path: at("live"), target: at("kept") } as const],
    ]);
    const question = {
      stats: [at("data"), at("live")],
      folders: [at("data")],
      texts: [at("data.old/x"), at("kept/y")],
    };
    const before = await observe(question);
    expect(before.stats[at("data")]).toMatchObject({ kind: "dir", mode: "0700" });
    expect(before.stats[at("live")]).toMatchObject({ kind: "link" });
    const move: HostAction = { do: "move-aside", path: at("data"), to: at("data.old") };
    await current().host.act([move]);
    await current().host.act([move]);
    const moved = await observe(question);
    expect([moved.data, moved.texts[at("data.old/x")]]).toEqual([{ kind: "empty" }, "1"]);
    expect(moved.stats[at("data")]).toMatchObject({ kind: "dir", mode: "0755" });
    await current().host.act([put("data/z", "3"), { do: "remove", path: at("data"), data: true }]);
    await current().host.act([{ do: "remove", path: at("live") }]);
    const emptied = await observe(question);
    expect([emptied.data, emptied.stats[at("live")]]).toEqual([{ kind: "empty" }, undefined]);
    expect(emptied.texts[at("kept/y")]).toBe("2");
    expect((await observe({ stats: [at("data")] })).stats[at("data")]).toMatchObject({
      kind: "link",
      target: at("disk"),
    });
  });

  it("refuses to move a folder to an existing path", async () => {
    await current().host.act([folder("data"), folder("data.old")]);
    const error = await failure(current().host.act([{ do: "move-aside", path: at("data"), to: at("data.old") }]));
    expect(error.code).toBe("E_HOST_IN_THE_WAY");
  });

  it("removes a folder with its content, and does nothing the second time", async () => {
    await current().host.act([folder("tree/deep"), put("tree/deep/x", "1")]);
    await current().host.act([{ do: "remove", path: at("tree") }]);
    await current().host.act([{ do: "remove", path: at("tree") }]);
    expect((await observe({ stats: [at("tree")] })).stats).toEqual({});
  });

  it("reads a complete file, and an absent one as empty", async () => {
    const answers: string[] = [];
    const answer = (text: string): number => answers.push(text);
    await current().host.act([
      { do: "append", path: at("log"), text: "one\n'two' $HOME\n" },
      { do: "read-file", path: at("log"), answer },
      { do: "read-file", path: at("absent"), answer },
    ]);
    expect(answers).toEqual(["one\n'two' $HOME\n", ""]);
  });

  it("keeps the first copy of a folder while a file in it grows", async () => {
    const { host } = current();
    const path = at("data/log");
    const copy = { do: "copy-folder", path: at("data"), to: at("copy") } as const;
    await host.act([
      folder("data"),
      { do: "append", path, text: "one\n" },
      ...[copy, { do: "append", path, text: "two\n" } as const, copy],
    ]);
    expect([...(await filesIn(host, at("copy")))]).toEqual([["log", 4]]);
    expect((await buffer(streamFile(host, path))).toString()).toBe("one\ntwo\n");
  });

  it("appends lines to a file", async () => {
    await current().host.act([{ do: "append", path: at("log"), text: "one\n" }]);
    await current().host.act([{ do: "append", path: at("log"), text: "two 'quoted' $HOME\n" }]);
    expect((await observe({ texts: [at("log")] })).texts[at("log")]).toBe("one\ntwo 'quoted' $HOME\n");
  });

  it("distinguishes an empty data folder from one with foreign files", async () => {
    await current().host.act([folder("data")]);
    expect((await observe()).data).toEqual({ kind: "empty" });
    await current().host.act([put("data/letters.txt", "1")]);
    expect((await observe()).data).toEqual({ kind: "foreign", found: ["letters.txt"] });
  });

  it("seals a release, and reports it as damaged after a change", async () => {
    const release = [folder("etcd-v3"), put("etcd-v3/etcd", "binary", "0755"), put("etcd-v3/etcdctl", "tool", "0755")];
    await current().host.act([...release, { do: "seal-release", path: at("etcd-v3") }]);
    const sealed = (await observe({ releases: [at("etcd-v3")] })).releases[at("etcd-v3")];
    expect(sealed).toMatch(/^[0-9a-f]{64}$/);
    await current().host.act([put("etcd-v3/etcd", "another", "0755")]);
    expect((await observe({ releases: [at("etcd-v3")] })).releases[at("etcd-v3")]).toBe("damaged");
  });

  it("reads the member marker", async () => {
    expect((await observe()).marker).toBeUndefined();
    await current().host.act([folder("state"), put("state/member.json", '{"clusterId":"abc"}\n')]);
    expect((await observe()).marker).toBe('{"clusterId":"abc"}\n');
  });

  it("reports the free space of a disk, also for a folder that does not exist yet", async () => {
    const disk = (await observe()).disks[at("data")];
    expect(disk?.freeBytes).toBeGreaterThan(0);
    expect([disk?.readOnly, disk?.noExec]).toEqual([false, false]);
  });
}
