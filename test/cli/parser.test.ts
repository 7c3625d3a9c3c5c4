import { describe, expect, it } from "vitest";
import { callOf, treeFor } from "../../src/cli/parser/tree.ts";
import type { Terminal } from "../../src/cli/terminal.ts";
import { everyCall } from "./calls.ts";
import { parse, quorate } from "./memory-terminal.ts";

const terminal = { width: 80 } as Terminal;

/** What would be run. */
async function parsed(line: string) {
  let found: object | undefined;
  const tree = await treeFor(line.split(" "), terminal, async (_, command) => {
    found = { call: callOf(command), args: command.args, options: command.opts() };
  });
  await tree.program.parseAsync(tree.words, { from: "user" });
  return found;
}

describe("a subcommand", () => {
  it.each([
    ["keys ls /a --from 3", "keys ls", ["/a"], { from: "3" }],
    ["keys --from 3 ls /a", "keys ls", ["/a"], { from: "3" }],
    ["-f keys keys --vault ls get ls", "keys get", ["ls"], { vault: ["ls"] }],
    ["backup -f cat verify", "backup verify", [], {}],
    ["backup", "backup take", [], { verify: true }],
    ["backup --vault prune --no-verify", "backup take", [], { vault: ["prune"], verify: false }],
    ["archive --once", "archive follow", [], { once: true }],
    ["certs -o wide", "certs list", [], { output: "wide" }],
    ["certs --force renew a b", "certs renew", ["a", "b"], { force: true }],
    ["state export -", "state export", ["-"], {}],
    ["import --yes keys file", "import keys", ["file"], { yes: true }],
  ])("is found in `%s`", async (line, call, args, options) => {
    expect(await parsed(line)).toEqual({ call, args, options });
  });

  it.each([
    ["backup --dry-run", "unknown option '--dry-run'"],
    ["backup prune --vault x", "unknown option '--vault'"],
    ["certs issue app --yes", "unknown option '--yes'"],
    ["export etcdctl --passphrase-file p", "unknown option '--passphrase-file'"],
    ["state export --replace", "unknown option '--replace'"],
    ["backup --valut x", "Did you mean --vault?"],
    ["backup prun", "Did you mean prune?"],
    ["keys ls a b", "too many arguments"],
    ["keys get", "missing required argument 'key'"],
    ["certs export", "required option '--out <directory>'"],
    [
      "export",
      "`export` needs one of: etcdctl, env, prometheus, grafana, kubeadm, kube-apiserver, flannel, patroni, keys",
    ],
  ])("is refused in `%s`", async (line, cause) => {
    await expect(parse(line.split(" "))).rejects.toThrow(cause);
  });

  it("that is missing is an error in JSON too", async () => {
    const { code, out } = await quorate(["state", "--json"]);
    expect(code).toBe(1);
    expect(JSON.parse(out)).toMatchObject({ problems: [{ code: "E_USAGE" }] });
  });
});

describe("an option that is given twice", () => {
  it.each([
    ["keys restore --prefix /a --prefix /b", "'--prefix /a' and '--prefix /b'"],
    ["export keys --prefix=/a --prefix /b", "'--prefix /a' and '--prefix /b'"],
    ["-f a.yaml up --file b.yaml", "'--file a.yaml' and '--file b.yaml'"],
  ])("is refused in `%s`", async (line, cause) => {
    const { code, err } = await quorate(line.split(" "));
    expect(code).toBe(1);
    expect(err).toContain("E_USAGE");
    expect(err.replaceAll(/\s+/g, " ")).toContain(cause);
  });

  it("is accepted with the same value", async () => {
    expect(await parsed("keys ls --from 3 --from 3")).toMatchObject({ options: { from: "3" } });
  });

  it("adds up where its help says so, and nowhere else", async () => {
    const repeatable: string[] = [];
    for (const call of await everyCall()) {
      const { command } = await treeFor(call.split(" "), terminal, async () => undefined);
      for (const { long, parseArg, description } of command!.options) {
        const twice = attempt(() => parseArg?.("b", parseArg<unknown>("a", undefined)));
        expect([call, long, Array.isArray(twice)]).toEqual([call, long, description.includes("repeatable")]);
        if (Array.isArray(twice)) repeatable.push(twice.join());
      }
    }
    expect(new Set(repeatable)).toEqual(new Set(["a,b"]));
  });
});

function attempt(work: () => unknown): unknown {
  try {
    return work();
  } catch {
    return undefined;
  }
}
