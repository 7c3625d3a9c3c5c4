/** A data directory that is a symbolic link owned by root, in a cluster file that the operator wrote. */
import { readFile, writeFile } from "node:fs/promises";
import { expect, test } from "vitest";
import { createLab } from "./lab.ts";
import { Operator } from "./operator.ts";
import { said } from "../support/ended.ts";

test("members whose data directory is a link can be started, changed and destroyed, and the link stays", async () => {
  const lab = await createLab();
  try {
    for (const host of lab.hosts)
      await host.must("rmdir /var/lib/etcd 2>/dev/null; mkdir -p /data/etcd && ln -s /data/etcd /var/lib/etcd");
    const operator = await Operator.of(lab);
    const quorate = async (...words: string[]): Promise<void> => {
      const ended = await operator.quorate(words);
      expect(ended.code, said(ended)).toBe(0);
    };
    await quorate("up", "--yes");
    await quorate("plan");
    for (const host of lab.hosts) await host.must("test -d /data/etcd/member/wal && test -L /var/lib/etcd");
    const text = await readFile(operator.file, "utf8");
    await writeFile(
      operator.file,
      text.replace("version: 3.5.30", "version: 3.5.30, settings: { snapshot-count: 5000 }"),
    );
    await quorate("up", "--yes");
    await quorate("plan");
    await quorate("destroy", "--yes", "--name", "lab");
    for (const host of lab.hosts)
      expect(await host.must("readlink /var/lib/etcd; stat -c '%a %U' /data/etcd; ls -A /data/etcd")).toBe(
        "/data/etcd\n755 root\n",
      );
    await quorate("up", "--yes");
  } finally {
    await lab.destroy();
  }
});
