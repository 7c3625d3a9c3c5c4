/** Moves the data and the WAL to other disks, and to another user, while clients send requests. */
import { readFile, writeFile } from "node:fs/promises";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { heldUnit } from "../../src/engine/observe/held-unit.ts";
import { underLoad, voters } from "./change.ts";
import type { LabHost } from "./host.ts";
import { createLab, tutorialHosts, type Lab } from "./lab.ts";
import { Operator } from "./operator.ts";
import { said } from "../support/ended.ts";

const unit = "/etc/systemd/system/etcd.service";

/** The user of the member's process, and the directories of the database and the WAL that it has open. */
async function running(host: LabHost): Promise<string[]> {
  const lines = await host.must(`pid=$(systemctl show -p MainPID --value etcd)
    stat -c %U /proc/$pid
    readlink /proc/$pid/fd/* | grep -E '/db$|\\.wal$' | sed 's,/[^/]*$,,' | sort -u`);
  return lines.trim().split("\n");
}

describe("an edit of the paths and the user", () => {
  let lab: Lab;
  let operator: Operator;
  let firstFile: string;
  beforeAll(async () => {
    lab = await createLab({ hosts: tutorialHosts });
    operator = await Operator.of(lab);
    firstFile = await readFile(operator.file, "utf8");
    const up = await operator.quorate(["up", "--yes"]);
    expect(up.code, said(up)).toBe(0);
    expect((await operator.etcdctl(["put", "greeting", "hello"])).code).toBe(0);
  });
  afterAll(() => lab.destroy());

  async function expectWhole(): Promise<void> {
    expect(await voters(operator)).toEqual(tutorialHosts.map(({ name }) => name));
    const health = await operator.etcdctl(["endpoint", "health"]);
    expect(health.code, said(health)).toBe(0);
    expect((await operator.etcdctl(["get", "greeting", "--print-value-only"])).stdout).toBe("hello\n");
  }

  test("a reboot in the middle of a copy starts nothing, and `up` with the earlier file clears the copy", async () => {
    const host = lab.host("etcd-host2");
    const record = { phase: "copying", from: { data: "/var/lib/etcd" }, to: { data: "/srv/etcd" }, kept: [] } as const;
    await host.must(`cat >${unit}`, { input: heldUnit(await host.must(`cat ${unit}`), record) });
    await host.must("mkdir -p /srv/etcd/member/snap/.quorate && echo half >/srv/etcd/member/snap/.quorate/db");
    await host.reboot();
    await host.must("systemctl start etcd");
    expect((await host.exec("systemctl is-active etcd")).stdout.trim()).toBe("inactive");

    const up = await operator.quorate(["up", "--yes"]);
    expect(up.code, said(up)).toBe(0);
    expect(await host.must("ls -A /srv/etcd")).toBe("");
    await expectWhole();
  });

  test("is rolled, and no request fails", async () => {
    for (const host of lab.hosts)
      await host.must(`for disk in /mnt/data /mnt/wal; do
        mkdir -p $disk && mount -t tmpfs -o size=1g tmpfs $disk && mkdir $disk/lost+found
      done`);
    await writeFile(operator.file, `${firstFile}paths: { data: /mnt/data, wal: /mnt/wal }\nservice: { user: store }\n`);
    let printed = "";
    await underLoad(operator, "moved to new disks", async (context) => {
      const up = await context(() => operator.quorate(["up", "--yes"]));
      printed = said(up);
      expect(up.code, printed).toBe(0);
    });
    for (const host of lab.hosts) {
      expect(await running(host)).toEqual(["store", "/mnt/data/member/snap", "/mnt/wal/wal"]);
      const kept = (await host.must("ls -d /var/lib/etcd*")).trim();
      expect(kept).toMatch(/^\/var\/lib\/etcd\.aside-[^\n]+$/);
      expect(printed).toContain(`${host.name}: ${kept}`);
    }
    await expectWhole();
  });

  test("the earlier file moves the present data back, also off a read-only disk", async () => {
    expect((await operator.etcdctl(["put", "later", "yes"])).code).toBe(0);
    await lab.host("etcd-host1").must("systemctl stop etcd && mount -o remount,ro /mnt/data");
    await writeFile(operator.file, firstFile);
    const up = await operator.quorate(["up", "--yes"]);
    expect(up.code, said(up)).toBe(0);
    for (const host of lab.hosts)
      expect(await running(host)).toEqual(["etcd", "/var/lib/etcd/member/snap", "/var/lib/etcd/member/wal"]);
    expect(await lab.host("etcd-host0").must("ls /mnt/data")).toMatch(/^lost\+found\nmember\.aside-\S+\n$/);
    expect((await operator.etcdctl(["get", "later", "--print-value-only"])).stdout).toBe("yes\n");
    await expectWhole();
  });

  test("destroy counts three members, and names all the data that it leaves", async () => {
    await lab.host("etcd-host1").must("mount -o remount,rw /mnt/data");
    const ended = await operator.quorate(["destroy", "--yes", "--name", "lab"]);
    expect(ended.code, said(ended)).toBe(0);
    expect(said(ended)).toContain(", 3 members");
    for (const host of lab.hosts) {
      const left = await host.must("find /var/lib/etcd* /mnt -name db -o -name '*.wal'");
      for (const path of left.trim().split("\n"))
        expect(ended.stdout).toContain(/^.*?\.aside-[^/]+/.exec(path)?.[0] ?? "/mnt/data/member");
    }
  });
});
