/** One of three members ends or differs, while the others have a quorum. There is no cluster file. */
import { cpSync, renameSync } from "node:fs";
import { expect } from "vitest";
import { until } from "../../lab/execute.ts";
import { harms } from "../../harness/harms.ts";
import { changeValues } from "./ending/damage.ts";
import {
  changeMembers,
  everyLine,
  failsWith,
  idOf,
  moveAside,
  putKeys,
  follow,
  withKeys,
  type Staged,
} from "./ending/members.ts";
import { runTrials } from "./run-trials.ts";
import { endpointsOf, logsOf, memberOf, untilLogged } from "./staging/plain-etcd.ts";
import type { Scene, Setting } from "./trial.ts";

async function withoutThird(setting: Setting, args: readonly string[] = []): Promise<Staged> {
  const staged = await withKeys(setting, 3, args);
  await staged.member.stop();
  await staged.etcd.ready();
  return staged;
}

const rejoining = (staged: Staged, more: Scene["looks"] = {}): Scene => ({
  ...staged.scene,
  looks: { both: [...endpointsOf(staged.etcd), ...logsOf(staged.member)], log: logsOf(staged.member), ...more },
  follow: (finding) => follow(staged.etcd, staged.scene.shell, finding, { holds: /still wanted|are not needed/ }),
});

runTrials([
  {
    name: "a known member without data",
    causes: ["data-missing"],
    lines: everyLine,
    async stage(setting) {
      const staged = await withoutThird(setting);
      harms["directory removed"](staged.member.dataDir);
      await failsWith(staged.member, /has already been bootstrapped/);
      return rejoining(staged, { folder: [...logsOf(staged.member), "--data-dir", staged.member.dataDir] });
    },
  },
  {
    name: "a member on an older copy of its data",
    causes: ["lost-entries"],
    lines: everyLine,
    async stage(setting) {
      const staged = await withoutThird(setting);
      const { etcd, member } = staged;
      cpSync(member.dataDir, `${member.dataDir}.old`, { recursive: true });
      member.start();
      await etcd.ready();
      await putKeys(etcd, 3);
      await member.stop();
      harms["directory removed"](member.dataDir);
      renameSync(`${member.dataDir}.old`, member.dataDir);
      await failsWith(member, /tocommit/);
      return rejoining(staged);
    },
  },
  {
    name: "a member that was removed while it was down",
    causes: ["member-removed"],
    async stage(setting) {
      const staged = await withoutThird(setting);
      const { etcd, member } = staged;
      const id = await idOf(etcd, member.name);
      await changeMembers(etcd, "remove", id);
      const looks = { folder: [...endpointsOf(etcd), "--data-dir", member.dataDir] };
      return { ...rejoining(staged), looks, atFault: [member.name, id] };
    },
  },
  {
    name: "a member that was removed",
    causes: ["member-removed"],
    lines: everyLine,
    async stage(setting) {
      const staged = await withKeys(setting, 3);
      const { etcd, member } = staged;
      const id = await idOf(etcd, member.name);
      await changeMembers(etcd, "remove", id);
      await untilLogged(member, /permanently removed/);
      await until("it has ended", 60_000, () => member.pid === undefined);
      await etcd.ready();
      // The folder of a removed member no longer has its name.
      const scene = { ...rejoining(staged, { folder: ["--data-dir", member.dataDir] }), atFault: [member.name, id] };
      if (!setting.version.startsWith("3.4.")) return scene;
      // 3.4 does not log its peer URL, so no command can be advised.
      return {
        ...scene,
        async follow({ next }) {
          expect(next).toContain("etcdctl member add m3 --learner --peer-urls URL");
          moveAside(member.dataDir);
          await changeMembers(etcd, "add", member.name, `--peer-urls=${member.peerUrl}`);
          member.start(["--initial-cluster-state=existing"]);
        },
      };
    },
  },
  {
    name: "a new member whose initial-cluster lacks another",
    causes: ["member-count-unequal"],
    lines: everyLine,
    async stage(setting) {
      const { etcd, member, scene } = await withoutThird(setting);
      await changeMembers(etcd, "remove", await idOf(etcd, member.name));
      await changeMembers(etcd, "add", member.name, `--peer-urls=${member.peerUrl}`);
      harms["directory removed"](member.dataDir);
      const joining = "--initial-cluster-state=existing";
      const tooFew = `--initial-cluster=m1=${memberOf(etcd, "m1").peerUrl},m3=${member.peerUrl}`;
      await failsWith(member, /member count is unequal/, [joining, tooFew]);
      return {
        ...scene,
        looks: { log: logsOf(member), both: [...endpointsOf(etcd), ...logsOf(member)] },
        follow: async ({ next }) => member.start([joining, /--initial-cluster=[^\s;]*\d/.exec(next)?.[0] ?? tooFew]),
      };
    },
  },
  {
    name: "a member that has bootstrapped an empty cluster",
    causes: ["cluster-id-mismatch"],
    lines: everyLine,
    async stage(setting) {
      const staged = await withoutThird(setting);
      const { etcd, member } = staged;
      harms["directory removed"](member.dataDir);
      member.start([`--initial-cluster=m3=${member.peerUrl}`, "--initial-cluster-token=other"]);
      await etcd.ready();
      await untilLogged(member, /cluster ID mismatch/);
      const others = etcd.members.slice(0, 2);
      return rejoining(staged, {
        logs: logsOf(...etcd.members),
        others: logsOf(...others),
        endpoints: endpointsOf(etcd),
      });
    },
  },
  {
    name: "a member that finds at its start that its data differs",
    causes: ["data-inconsistent"],
    lines: everyLine,
    async stage(setting) {
      // It compares itself only with the members of its last Raft snapshot.
      const staged = await withoutThird(setting, ["--snapshot-count=3"]);
      changeValues(staged.member.dataDir);
      await failsWith(staged.member, /found data inconsistency/, ["--experimental-initial-corrupt-check"]);
      return rejoining(staged);
    },
  },
  {
    name: "a running member with other values",
    causes: ["data-inconsistent"],
    async stage(setting) {
      const staged = await withoutThird(setting);
      changeValues(staged.member.dataDir);
      staged.member.start();
      await staged.etcd.ready();
      return { ...rejoining(staged), looks: { endpoints: endpointsOf(staged.etcd) } };
    },
  },
  {
    name: "the alarm CORRUPT",
    causes: ["data-inconsistent"],
    lines: everyLine,
    async stage(setting) {
      const staged = await withoutThird(setting, ["--experimental-corrupt-check-time=1s"]);
      const { etcd, member } = staged;
      changeValues(member.dataDir);
      member.start();
      await until("the alarm", 60_000, async () => (await etcd.etcdctl("alarm", "list")).stdout.includes("CORRUPT"));
      return { ...rejoining(staged), looks: { endpoints: endpointsOf(etcd), logs: logsOf(...etcd.members) } };
    },
  },
]);
