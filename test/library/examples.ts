/** The TypeScript examples of a README and its docs, against the built package and a real cluster. */
import { execFile } from "node:child_process";
import { mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { afterAll, beforeAll, expect, it } from "vitest";
import { etcdFolder } from "../support/etcd-binaries.ts";
import { LocalCluster } from "../harness/local/cluster.ts";

export const root = fileURLToPath(new URL("../..", import.meta.url));

interface Example {
  readonly name: string;
  readonly text: string;
}

/** @param languages a pattern for the word after a code fence */
export function examplesIn(manual: string, languages: string): Example[] {
  const docs = readdirSync(join(manual, "docs"), { recursive: true, encoding: "utf8" }).map((path) =>
    join("docs", path),
  );
  const fenced = new RegExp(`^\`\`\`(?:${languages})\\n(.*?)^\`\`\`$`, "gms");
  return ["README.md", ...docs.filter((path) => path.endsWith(".md")).sort()].flatMap((page) =>
    [...readFileSync(join(manual, page), "utf8").matchAll(fenced)].map(([, text = ""], index) => ({
      name: `${page.replaceAll(/\W/g, "-")}-${index + 1}`,
      text,
    })),
  );
}

/**
 * Declares the tests. The examples share one cluster, in the order in which they are read.
 * @param manual the directory with README.md and `docs`
 */
export function examplesOf(manual: string): void {
  let examples: readonly Example[] = [];
  const operator = new LocalCluster("3.5.30");
  const { folder } = operator;
  /** Without a cluster file, a test restore takes etcd from PATH, or else downloads it. */
  const env = { ...operator.env, PATH: `${etcdFolder("3.5.30")}:${process.env["PATH"]}` };

  async function runNode(...args: readonly string[]): Promise<string> {
    const ended = await promisify(execFile)(process.execPath, args, { cwd: folder, env }).catch(
      ({ message, stdout }: Error & { stdout: string }) => Promise.reject(new Error(`${message}\n${stdout}`)),
    );
    return ended.stdout;
  }

  /** etcdctl takes a snapshot only from one endpoint. */
  async function saveSnapshot(name: string): Promise<void> {
    const { stdout } = await operator.must("export", "etcdctl");
    const script = `${stdout}\nETCDCTL_ENDPOINTS=\${ETCDCTL_ENDPOINTS%%,*} exec "$0" snapshot save "$1"`;
    await promisify(execFile)("sh", ["-c", script, join(etcdFolder("3.5.30"), "etcdctl"), join(folder, name)]);
  }

  beforeAll(async () => {
    examples = examplesIn(manual, "ts|typescript");
    await operator.init();
    const file = join(folder, "cluster.yaml");
    writeFileSync(file, readFileSync(file, "utf8").replace(/^name: trial/m, "name: etcd-cluster"));
    mkdirSync(join(folder, "node_modules"));
    symlinkSync(root, join(folder, "node_modules", "quorate"));
    symlinkSync(join(root, "node_modules", "@types"), join(folder, "node_modules", "@types"));
    for (const { name, text } of examples) writeFileSync(join(folder, `${name}.mts`), text);
  });
  afterAll(() => operator.leave());

  it("the examples compile in strict mode", async () => {
    const compilerOptions = { strict: true, module: "nodenext", target: "es2023", skipLibCheck: true, types: ["node"] };
    const files = examples.map(({ name }) => `${name}.mts`);
    writeFileSync(join(folder, "tsconfig.json"), JSON.stringify({ compilerOptions, files }));
    expect(await runNode(join(root, "node_modules", "typescript-7", "bin", "tsc"), "-p", ".")).toBe("");
  });

  it("the examples run, end by themselves, and create, restore and destroy a cluster", async () => {
    const printed: string[] = [];
    for (const { name, text } of examples) {
      if (text.includes('"s.db"')) await saveSnapshot("s.db");
      printed.push(await runNode(`${name}.mjs`));
    }
    expect(printed.join("")).toMatch(/^true etcd-\d$/m);
    expect(printed.join("")).toMatch(/^planned [1-9]/m);
    const { runs } = await operator.json<{ runs: { command: string; outcome: string }[] }>("log");
    expect(runs.map(({ command, outcome }) => `${command}: ${outcome}`).sort()).toEqual([
      "library: destroy: done",
      "library: restore: done",
      "library: up: done",
    ]);
  });
}
