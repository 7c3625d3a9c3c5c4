import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { verbs } from "../../src/cli/verbs.ts";
import { quorate } from "./memory-terminal.ts";

const script = async (shell: string): Promise<string> => (await quorate(["completion", shell])).out;

describe("completion in bash", () => {
  /** The completions that bash offers for the last word. The script's call of quorate is answered in this process. */
  const offered = async (first: string, ...words: readonly string[]): Promise<string[]> => {
    const answer = await quorate(["completion", "bash", "--", ...words], { cwd: folder });
    const quoted = [first, ...words].map((word) => `'${word}'`).join(" ");
    const call = `quorate() { printf '%s' "$ANSWER"; }\n${await script("bash")}\nCOMP_WORDS=(${quoted}); COMP_CWORD=$((\${#COMP_WORDS[@]} - 1)); _quorate; printf '%s\\n' "\${COMPREPLY[@]}"`;
    return execFileSync("bash", ["--norc", "-c", call], {
      encoding: "utf8",
      cwd: "/",
      env: { ...process.env, ANSWER: answer.out },
    })
      .split("\n")
      .filter((word) => word !== "");
  };
  let folder = "";
  beforeAll(() => {
    folder = mkdtempSync(join(tmpdir(), "quorate-completion-"));
    writeFileSync(
      join(folder, "cluster.yaml"),
      "name: x\nmembers: { etcd-a: 10.0.0.1, etcd-b: 10.0.0.2, other: 10.0.0.3 }\n",
    );
    writeFileSync(join(folder, "two words.yaml"), "");
  });
  afterAll(() => rmSync(folder, { recursive: true }));

  it("offers every verb", async () => {
    expect(await offered("quorate", "")).toEqual(expect.arrayContaining(verbs.map(({ name }) => name)));
  });
  it("offers the verbs that begin with the typed letters", async () =>
    expect(await offered("quorate", "st")).toEqual(["stop", "status", "state"]));
  it("offers a verb's own options", async () =>
    expect(await offered("quorate", "up", "--m")).toEqual(["--move-aside"]));
  it("offers the options of a verb that is called by its alias", async () =>
    expect(await offered("quorate", "apply", "--st")).toEqual(["--steal-lock"]));
  it("offers the choices of an argument", async () =>
    expect(await offered("quorate", "export", "e")).toEqual(["etcdctl", "env"]));
  it("offers the subcommands of a verb, and the options of its default one", async () => {
    expect(await offered("quorate", "backup", "v")).toEqual(["verify"]);
    expect(await offered("quorate", "backup", "--if")).toEqual(["--if-due"]);
  });
  it("offers only a subcommand's own options", async () => {
    expect(await offered("quorate", "certs", "renew", "--fo")).toEqual(["--force"]);
    expect(await offered("quorate", "certs", "issue", "--fo")).toEqual([]);
  });
  it("offers files after --file", async () => expect(await offered("quorate", "--file", "/et")).toEqual(["/etc"]));
  it("offers a file name with a space as one word", async () =>
    expect(await offered("quorate", "--file", `${folder}/two`)).toEqual([`${folder}/two words.yaml`]));
  it("offers the members of the cluster file", async () => {
    expect(await offered("quorate", "logs", "etcd")).toEqual(["etcd-a", "etcd-b"]);
    expect(await offered("quorate", "up", "--move-aside", "o")).toEqual(["other"]);
  });
  it("offers several members after `certs renew`, but not after `certs issue` or `logs`", async () => {
    expect(await offered("quorate", "certs", "renew", "etcd-a", "etcd")).toEqual(["etcd-a", "etcd-b"]);
    expect(await offered("quorate", "certs", "issue", "etcd")).toEqual([]);
    expect(await offered("quorate", "logs", "etcd-a", "etcd")).toEqual([]);
  });
  it("offers past runs, the newest first", async () => {
    const runs = join(folder, ".quorate", "x", "runs");
    mkdirSync(runs, { recursive: true });
    for (const run of ["2031-01-01T00", "2031-01-02T00"]) writeFileSync(join(runs, `${run}.jsonl`), "");
    for (const verb of ["log", "undo"])
      expect(await offered("quorate", verb, "2031")).toEqual(["2031-01-02T00", "2031-01-01T00"]);
  });
  it("offers error codes", async () => expect(await offered("quorate", "explain", "E_USA")).toEqual(["E_USAGE"]));
  it("offers the choices of an option", async () =>
    expect(await offered("quorate", "certs", "revoke", "x", "--reason", "key")).toEqual(["key-compromise"]));
  it("recognizes the verb after `-f FILE`", async () =>
    expect(await offered("quorate", "-f", "up", "health", "--w")).toEqual(["--watch"]));
  it("offers verbs after help", async () => expect(await offered("quorate", "help", "unl")).toEqual(["unlock"]));
});

describe("completion in the other shells", () => {
  it("describes every verb in zsh", async () => {
    const { out } = await quorate(["completion", "zsh", "--", ""]);
    for (const { name, summary } of verbs) expect(out).toContain(`${name}:${summary}\n`);
  });

  it("describes verbs and options in fish", async () => {
    const { out } = await quorate(["completion", "fish", "--", ""]);
    for (const { name, summary } of verbs) expect(out).toContain(`${name}\t${summary}\n`);
    expect((await quorate(["completion", "fish", "--", "up", "--y"])).out).toBe("--yes\tdo not ask\n");
  });

  it("refuses an unknown shell", async () => {
    const { code, err } = await quorate(["completion", "tcsh"]);
    expect(code).toBe(1);
    expect(err).toContain("Allowed choices are bash, zsh, fish");
  });
});
