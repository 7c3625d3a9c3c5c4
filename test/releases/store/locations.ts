/** Backup locations of an etcd that quorate has not set up. */
import { renameSync } from "node:fs";
import { clientPort, peerPort } from "../workspace.ts";
import type { Writer } from "./writer.ts";

const plain = ["--endpoints", `127.0.0.1:${clientPort(0)}`];

const put = (writer: Writer, value: string) => writer.etcdctlAt(plain, "put", "/a", value);

async function beginWith(writer: Writer, backup: object): Promise<void> {
  await writer.begin();
  await writer.startPlainEtcd();
  const file = { endpoints: [plain[1]], backup: { to: ["./vault"], verify: false, ...backup } };
  writer.write("cluster.yaml", JSON.stringify(file));
}

/** Pins, copies, scheduled and extra backups, and predecessors. */
export async function locations(writer: Writer): Promise<void> {
  await beginWith(writer, { keep: { last: 1 } });
  await put(writer, "pinned");
  await writer.must("backup", "--pin", "kept");
  await put(writer, "later");
  await writer.must("backup");
  await writer.must("backup", "pin", "2", "ended");
  await writer.must("backup", "unpin", "ended");
  writer.keep("pinned");

  await beginWith(writer, {});
  await put(writer, "in the backup");
  await writer.must("backup", "--pin", "kept");
  await put(writer, "written afterwards");
  await writer.must("archive", "--once");
  await writer.must("backup", "copy", "--to", "./offsite");
  writer.keep("copied");

  await beginWith(writer, { every: "1d", keep: { last: 1 } });
  await put(writer, "good");
  await writer.must("backup", "--if-due");
  await put(writer, "spoilt");
  writer.keep("scheduled");
  if (writer.isFrom("f9c5b45")) {
    await writer.must("backup");
    writer.keep("extra");
  }

  await writer.begin();
  await writer.startPlainEtcd();
  await put(writer, "of the source");
  await writer.must("backup", ...plain);
  const successor = `plain-1=http://127.0.0.1:${peerPort(1)}`;
  await writer.must("restore", "--to-dir", "out", "--initial-cluster", successor, ...plain);
  renameSync(writer.at("out/plain-1"), writer.at("plain-1"));
  await writer.startPlainEtcd(1);
  await put(writer, "later");
  await writer.must("backup", "--no-verify", ...plain);
  writer.keep("restored");
}

/** Series of the last release that began again at 1 on a new machine, with a new key. */
export async function lineage(writer: Writer): Promise<void> {
  const begin = () => beginWith(writer, { keep: { last: 2 } });
  const replaceMachine = () => renameSync(writer.at(".quorate"), writer.at("old"));
  async function backUp(...values: readonly string[]): Promise<void> {
    for (const value of values) {
      await put(writer, value);
      await writer.must("backup");
    }
  }

  await begin();
  await backUp("precious");
  writer.keep("one-backup");

  await begin();
  await backUp("first", "second");
  writer.keep("two-backups");
  await backUp("third");
  replaceMachine();
  await backUp("newest");
  writer.keep("two-series");

  await begin();
  for (let round = 0; round < 10; round += 1) await put(writer, "earlier");
  await backUp("first", "precious");
  const lastWithData = writer.backupsIn()[1];
  replaceMachine();
  await writer.emptyPlainEtcd();
  await backUp("new", "new", "new");
  writer.keep("long-break", { lastWithData });

  await begin();
  await backUp("first", "precious");
  replaceMachine();
  await writer.emptyPlainEtcd();
  await backUp("new");
  writer.keep("short-break");
}
