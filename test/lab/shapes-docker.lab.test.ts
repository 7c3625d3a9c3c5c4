/** Members under Compose that do not run as root, on data that root has copied. The tests build on each other. */
import { afterAll, describe, expect } from "vitest";
import { needClients } from "../recovery/real-clients.ts";
import { testOn } from "../harness/fixture.ts";
import { setAsideOf } from "../harness/judge.ts";
import { said } from "../support/ended.ts";
import { createDockerLab } from "../harness/drivers/docker.ts";
import { eventsIn } from "./drill-traces.ts";
import type { Place } from "../harness/drivers/containers.ts";

needClients();
const site = await createDockerLab();
afterAll(() => site.destroy());

describe("with the user 1001, and the WAL in the data directory", () => {
  const test = testOn(() => site.compose("shop", { user: "1001", walDir: "wal" }));

  /** Kills the members, and runs the script in each one's volume before it starts again. */
  async function asRoot(place: Place, members: readonly string[], script: string) {
    for (const member of members)
      await site.host.must(`set -e; docker kill shop-${member}-1; cd ${place.volumeOf(member)}; ${script}`);
    for (const member of members) await site.host.must(`docker start shop-${member}-1; docker wait shop-${member}-1`);
  }

  const ownersOf = (place: Place, member: string, names: string) =>
    site.host.must(`cd ${place.volumeOf(member)} && stat -c %u ${names} | xargs`);

  test("`doctor --fix --dry-run` changes no owner", async ({ cluster, place }) => {
    await asRoot(place, ["etcd-1"], "echo mine >notes.txt; ln -s ../notes.txt member/link; chown -hR 0:0 .");
    const ended = await cluster.fix("--dry-run", "--json");
    expect(eventsIn(ended.stdout, "repair-plan"), said(ended)).toMatchObject([
      { stages: [{ steps: ["stop-member", "own-data"].map((kind) => ({ kind, member: "etcd-1" })) }] },
    ]);
    expect(await ownersOf(place, "etcd-1", ". member wal")).toBe("0 0 0\n");
  });

  test("a rehearsal promises nothing about data that it has not read", async ({ cluster }) => {
    const ended = await cluster.run("recover", "--rehearse", "--json");
    expect(JSON.parse(ended.stdout), said(ended)).toMatchObject({
      wouldWork: false,
      obstacles: [{ code: "E_PERMISSION", member: "etcd-1" }],
    });
  });

  test("a file that root cannot change refuses the repair before any step", async ({ cluster, place }) => {
    const database = `${place.volumeOf("etcd-1")}/member/snap/db`;
    const listing = () => site.host.must(`find ${place.volumeOf("etcd-1")} -printf '%U %P\\n' | sort`);
    const before = await listing();
    await site.host.must(`chattr +i ${database}`);
    const ended = await cluster.fix().finally(() => site.host.must(`chattr -i ${database}`));
    expect(ended.code, said(ended)).not.toBe(0);
    expect(said(ended)).toMatch(/not even root may change \S+\/member\/snap\/db/);
    expect(await listing()).toBe(before);
  });

  test("`doctor --fix` gives etcd its files, keeps the member, and leaves the owner's file", async ({
    cluster,
    place,
  }) => {
    const members = await place.memberList();
    const ended = await cluster.fix();
    await cluster.expectRepaired(ended);
    expect(await place.memberList()).toEqual(members);
    expect(await ownersOf(place, "etcd-1", ". member/snap/db wal notes.txt")).toBe("1001 1001 1001 0\n");
  });

  test("it needs no quorum, and no name, when every member can only read its data", async ({ cluster, place }) => {
    await asRoot(place, place.members, "chown -hR 0:0 .; chmod -R a+rX .");
    const ended = await cluster.fix();
    await cluster.expectRepaired(ended);
    expect(place.members.flatMap((member) => setAsideOf(place, member))).toEqual([]);
  });

  test("an empty directory of root's stays root's, since it may be a wrong mount", async ({ cluster, place }) => {
    await asRoot(place, ["etcd-2"], "rm -r member wal; chown 0:0 .; chmod 755 .");
    const ended = await cluster.fix();
    expect([ended.code === 0, await ownersOf(place, "etcd-2", ".")], said(ended)).toEqual([false, "0\n"]);
  });
});
