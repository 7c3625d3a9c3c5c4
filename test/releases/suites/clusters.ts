/** Each release creates a real cluster with its records and journals, and today's build takes over. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { said } from "../../cli/quorate.ts";
import { isCurrent, valuePaths } from "../json-keys.ts";
import { ReleasedCluster } from "../released-cluster.ts";
import { releases, type Release } from "../releases.ts";

const more = `tls: { revocation: true }
auth:
  enabled: false
  roles: { reader: [read /app/*] }
  users: { app: { roles: [reader], password: { file: password } } }
`;

const valuesIn = (output: string): unknown[] =>
  output.startsWith("{\n")
    ? [JSON.parse(output)]
    : output
        .trim()
        .split("\n")
        .map((line) => JSON.parse(line));

export function clusterOf(release: Release): void {
  const cluster = new ReleasedCluster(release);
  afterAll(() => cluster.leave());

  /** Both builds end with the same code, and today's prints every current key of the release, with the same type. */
  async function expectSameKeys(...args: readonly string[]) {
    const released = await cluster.released(...args, "--json");
    const today = await cluster.quorate(...args, "--json");
    expect(today.code, said(today)).toBe(released.code);
    const keys = new Set(valuePaths(valuesIn(today.stdout)));
    const wanted = [...new Set(valuePaths(valuesIn(released.stdout)))].filter(isCurrent);
    expect(
      wanted.filter((key) => !keys.has(key)),
      args.join(" "),
    ).toEqual([]);
  }

  it("is planned with the same JSON keys before it exists", async () => {
    writeFileSync(cluster.at("password"), "correct horse battery\n", { mode: 0o600 });
    await cluster.initByRelease(more);
    await expectSameKeys("plan");
  });

  it("is reported with the same JSON keys and exit codes", async () => {
    await cluster.releasedMust("up", "--yes");
    await cluster.releasedMust("certs", "issue", "leaked");
    await cluster.releasedMust("certs", "revoke", "leaked", "--yes");
    const { runs } = JSON.parse((await cluster.releasedMust("log", "--json")).stdout) as { runs: { run: string }[] };
    for (const verb of [
      "health",
      "hash-check",
      "status",
      "certs",
      "log",
      "unlock",
      "export etcdctl",
      "explain E_LOCKED",
    ])
      await expectSameKeys(...verb.split(" "));
    await expectSameKeys("log", runs.map(({ run }) => run).sort()[0]!);
    await expectSameKeys("health", "--file", "absent.yaml");
  });

  it("has the same journals and certificates for today's build", async () => {
    for (const args of [["log"], ["log", "--hosts"], ["certs"]]) {
      const released = JSON.parse((await cluster.releasedMust(...args, "--json")).stdout) as Record<string, object[]>;
      const today = await cluster.json<Record<string, object[]>>(...args);
      const list = args[0] === "log" ? "runs" : "certificates";
      const essence = ({ run, outcome, serial, revoked }: Record<string, unknown>) => ({
        run,
        outcome,
        serial,
        revoked,
      });
      expect(released[list]!.length).toBeGreaterThan(1);
      expect(today[list]!.map((one) => essence({ ...one }))).toEqual(released[list]!.map((one) => essence({ ...one })));
    }
  });

  it("needs at most new unit files", async () => {
    const plan = await cluster.json<{ stages: { steps: { kind: string }[] }[]; problems: unknown[] }>("plan");
    expect(plan.stages.flatMap(({ steps }) => steps).filter(({ kind }) => kind !== "install-unit")).toEqual([]);
    expect(plan.problems).toEqual([]);
  });

  it("runs the example of the last release's README with today's library, up to its restore", async () => {
    const pids = cluster.pids();
    const readme = readFileSync(join(releases.at(-1)!.folder, "README.md"), "utf8");
    const [, example] = /^```\w*\n(import [^\n]* from "quorate";[^`]*)```/m.exec(readme)!;
    const ended = await cluster.runProgram(example!);
    expect(ended.code, said(ended)).toBe(0);
    expect(ended.stdout).toMatch(/^planned\n.*^result\n$/ms);
    expect(cluster.pids().filter((pid) => pids.includes(pid))).toEqual([]);
    await cluster.must("plan");
  });

  it("is backed up and restored by today's build", async () => {
    await cluster.etcdctl("put", "/app/kept", "1");
    const content = await cluster.content();
    await cluster.must("backup");
    await cluster.etcdctl("put", "/app/later", "2");
    await cluster.must("restore", "--yes");
    expect(await cluster.content()).toEqual(content);
    await cluster.must("plan");
  });
}
