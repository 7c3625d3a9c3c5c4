/** The part of the host contract about links among the files of others. */
import { expect, it } from "vitest";
import type { HostAction } from "../../src/adapters/host/host.ts";
import { toolsFor, type Trial } from "./trial.ts";

export function linkContract(current: () => Trial): void {
  const { at, put, folder, observe, failure } = toolsFor(current);
  const swap = (path: string, from?: string, to?: string): HostAction => ({
    do: "swap-link",
    path: at(path),
    from: from && at(from),
    to: to && at(to),
  });
  const targetOf = async (path: string): Promise<string | undefined> =>
    (await observe({ stats: [at(path)] })).stats[at(path)]?.target;

  it("creates a link with its missing folders, and leaves the mode of an existing folder", async () => {
    await current().host.act([folder("home", "0750"), swap("home/local/bin/link", undefined, "one")]);
    const folders = ["home", "home/local", "home/local/bin"].map(at);
    const { stats } = await observe({ stats: folders });
    expect(folders.map((path) => stats[path]?.mode)).toEqual(["0750", "0755", "0755"]);
    expect(await targetOf("home/local/bin/link")).toBe(at("one"));
  });

  it("creates, redirects and removes a link, and does nothing the second time", async () => {
    const targets: (string | undefined)[] = [];
    for (const action of [swap("link", undefined, "one"), swap("link", "one", "two"), swap("link", "two")]) {
      await current().host.act([action, action]);
      targets.push(await targetOf("link"));
    }
    expect(targets).toEqual([at("one"), at("two"), undefined]);
  });

  it("neither replaces nor removes a file, a folder or another link in place of the expected link", async () => {
    const paths = ["file", "folder", "link"];
    await current().host.act([put("file", "theirs"), folder("folder"), swap("link", undefined, "folder")]);
    const question = { stats: paths.map(at), texts: [at("file")] };
    const before = await observe(question);
    for (const path of paths) {
      for (const from of [undefined, "one"])
        expect((await failure(current().host.act([swap(path, from, "two")]))).code).toBe("E_HOST_IN_THE_WAY");
      await current().host.act([swap(path, "one")]);
    }
    const after = await observe(question);
    expect([after.stats, after.texts]).toEqual([before.stats, { [at("file")]: "theirs" }]);
  });

  it("creates no folder for a link that it is to remove", async () => {
    await current().host.act([swap("missing/link", "one")]);
    expect((await observe({ stats: [at("missing")] })).stats).toEqual({});
  });
}
