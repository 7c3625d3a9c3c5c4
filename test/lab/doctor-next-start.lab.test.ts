/** What a member's next start would meet: another program, another directory, or a peer URL that a restore has left. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import type { Diagnosis } from "../../src/engine/diagnosis/diagnosis.ts";
import { buildCluster } from "../repairs/build-cluster.ts";
import { labOfFile } from "../repairs/fixed-cases.ts";
import { plainTraits, withTraits } from "../repairs/generate.ts";
import { afterStep } from "../repairs/mistakes/edits.ts";
import { peerUrlOf } from "../repairs/settings.ts";
import { UnitsSite } from "../repairs/units/site.ts";
import { insist, keysOf, memberList, putKeys } from "../harness/etcdctl.ts";

const lab = labOfFile("units");
const caseWith = (traits: string) => withTraits({ id: "plain", ...plainTraits }, traits);

async function onSite(traits: string, work: (site: UnitsSite) => Promise<void>): Promise<void> {
  const site = await lab().open(caseWith(traits));
  if (!(site instanceof UnitsSite)) throw new Error("the site has no hosts");
  await work(site).finally(() => site.remove());
}

async function doctor({ shell }: UnitsSite): Promise<Diagnosis> {
  const { stdout } = await shell.quorate(["doctor", ...shell.target(), "--sample", "0.5", "--json"], {}, 120_000);
  return (JSON.parse(stdout) as { diagnosis: Diagnosis }).diagnosis;
}

test("doctor and adopt --look say that the next start upgrades, once a newer etcd lies on the disk", async () => {
  const traits = "members=1,victims=all,version=3.5.30";
  await onSite(traits, async (site) => {
    await buildCluster(site, caseWith(traits));
    expect((await doctor(site)).findings).toEqual([]);
    await site.layout.of("etcd-0").must("ln -sf /opt/etcd-3.6.16/etcd /usr/local/bin/etcd");
    const said = "runs etcd 3.5.30, and its next start upgrades it to 3.6.16";
    expect((await doctor(site)).findings).toMatchObject([{ id: "next-start-upgrades", what: `etcd-0 ${said}` }]);
    const look = await site.shell.quorate(["adopt", "--look", `root@${site.layout.addressOf("etcd-0")}`], {}, 120_000);
    expect(look.stdout + look.stderr).toContain(said);
  });
});

test("followed from the top, the steps remove a flag that the newer etcd lacks before any restart", async () => {
  const traits = "members=3,version=3.6.16";
  const unitPath = "/etc/systemd/system/etcd.service";
  await onSite(traits, async (site) => {
    await buildCluster(site, caseWith(traits));
    for (const member of site.members)
      await site.layout.of(member)
        .must(`sed -i 's|^ExecStart=.*|& --experimental-compaction-batch-limit=500|' ${unitPath}
        systemctl daemon-reload; systemctl restart etcd; ln -sf /opt/etcd-3.7.3/etcd /usr/local/bin/etcd`);
    const keys = await keysOf(site, "etcd-0");
    expect(keys).not.toEqual({});
    for (const { members, steps } of (await doctor(site)).findings)
      for (const { text } of steps.filter(({ otherwise }) => otherwise !== true)) {
        const host = site.layout.of(members[0]!);
        const edited = afterStep({ [unitPath]: await host.must(`cat ${unitPath}`) }, text)?.[unitPath];
        if (edited !== undefined) await writeFile(join(host.root, unitPath), edited);
        for (const command of text.match(/systemctl (daemon-reload|restart etcd)/g) ?? []) await host.must(command);
      }
    for (const member of site.members) {
      expect(
        await site.layout.of(member).must("/proc/$(systemctl show --value -p MainPID etcd)/exe --version"),
      ).toContain("3.7.3");
      expect(await keysOf(site, member)).toEqual(keys);
    }
  });
});

test("the last good start is found behind thousands of lines of a crash loop", async () => {
  const traits = "members=1,victims=all,version=3.4.23,definition=flags";
  await onSite(traits, async (site) => {
    await buildCluster(site, caseWith(traits));
    await site.layout.of("etcd-0").must(`
      sed -i 's|/var/lib/etcd|/srv/kv|; s|^ExecStart=|ExecStartPre=/usr/bin/seq 5000\\n&|' /etc/systemd/system/etcd.service
      systemctl daemon-reload; systemctl restart etcd; journalctl --sync`);
    const [finding] = (await doctor(site)).findings;
    expect(finding?.steps[0]?.text).toContain("replace --data-dir=/srv/kv with --data-dir=/var/lib/etcd");
  });
});

test.each(["its own address", "localhost"])(
  "a restored member that is listed at localhost is named, and not the voter that knows it by %s",
  async (known) => {
    const traits = "members=2,bootstrap=grown,version=3.5.30";
    await onSite(traits, async (site) => {
      const [first, second] = [site.layout.of("etcd-0"), site.layout.of("etcd-1")];
      const urlOf = (member: string): string => peerUrlOf(caseWith(traits), site.layout, member);
      await site.define(["etcd-0"], { listed: ["etcd-0"], state: "new" });
      await insist(site, "etcd-0", ["get", "/"]);
      const keys = await putKeys(site, "etcd-0", "early", 5);
      await first.must(`set -e; etcdctl snapshot save /var/tmp/etcd.db; systemctl stop etcd; rm -r /var/lib/etcd
        etcdutl snapshot restore /var/tmp/etcd.db --data-dir /var/lib/etcd; chown -R etcd: /var/lib/etcd; systemctl start etcd`);
      await insist(site, "etcd-0", ["member", "add", "etcd-1", `--peer-urls=${urlOf("etcd-1")}`]);
      await site.define(["etcd-1"], { listed: site.members, state: "existing" });
      if (known === "localhost")
        await second.must(
          `sed -i 's|${urlOf("etcd-0")}|http://localhost:2380|' /etc/etcd/etcd.env; systemctl restart --no-block etcd`,
        );
      await expect.poll(() => site.hasExited("etcd-1"), { timeout: 60_000 }).toBe(true);
      // A leader keeps its office for up to two election timeouts after a voter was added that never answers.
      const status = ["endpoint", "status", "--write-out=fields"];
      await expect
        .poll(async () => (await site.etcdctl("etcd-0", status)).stdout, { timeout: 60_000 })
        .toContain('"Leader" : 0\n');
      const { findings } = await doctor(site);
      expect(findings).toMatchObject([{ id: "listed-at-loopback", members: ["etcd-0"] }]);
      const [, ...advised] = findings[0]?.commands[0] ?? [];
      const recovered = await site.shell.quorate([...advised, "--yes", "--name", "etcd"], {}, 200_000);
      expect(recovered.code, recovered.stdout + recovered.stderr).toBe(0);
      expect((await memberList(site, "etcd-1")).map(({ peerUrl }) => peerUrl)).toEqual(site.members.map(urlOf));
      expect(await keysOf(site, "etcd-1")).toEqual(keys);
    });
  },
);
