/** The contract of places, on a process that quorate has started on this machine. */
import { spawn } from "node:child_process";
import { readFileSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterAll, expect } from "vitest";
import { LocalOperator } from "../cli/quorate.ts";
import { said } from "../support/ended.ts";
import { execute } from "../lab/execute.ts";
import { etcdFolder } from "../support/etcd-binaries.ts";
import { freePorts } from "../support/free-ports.ts";
import { placeContract } from "./contract.ts";

const version = "3.6.16";
const operator = new LocalOperator();
afterAll(() => operator.leave());

placeContract(async () => {
  const [client, peer] = await freePorts(2);
  const file = join(operator.folder, "cluster.yaml");
  await operator.init(version);
  const member = `allow-single: true\nmembers:\n  one: { client: { port: ${client} }, peer: { port: ${peer} } }\n`;
  await writeFile(file, readFileSync(file, "utf8").replace(/^members:\n(?: .*\n)+/m, member));
  const ended = await operator.quorate("up", "--yes");
  expect(ended.code, said(ended)).toBe(0);
  const exported = `${(await operator.quorate("export", "etcdctl")).stdout}\nexec "$0" "$@"`;
  const directory = join(operator.folder, ".quorate/trial/members/one");
  const data = join(directory, "data");
  const etcdctl = join(etcdFolder(version), "etcdctl");
  return {
    target: { file },
    found: { kind: "process", name: "one", data, settings: { "listen-peer-urls": `https://127.0.0.1:${peer}` } },
    stopEffects: [],
    files: data,
    launch: ([program, ...args]) => spawn(program, args, { cwd: operator.folder, env: operator.env }),
    etcdctl: (_member, args, input = "") => execute(["sh", "-c", exported, etcdctl, ...args], { input }),
    runs: async () => (await execute(["pgrep", "--full", `etcd .*${data}`])).code === 0,
    definition: async () => [file, join(directory, "run")].map((path) => readFileSync(path, "utf8")).join(""),
  };
});
