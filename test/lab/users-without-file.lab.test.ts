/** A restore without a cluster file keeps the present users of a member in somebody else's unit. etcdctl judges. */
import { expect, onTestFinished, test } from "vitest";
import { createLab, tutorialHosts } from "./lab.ts";
import { OnTheHost, programs } from "./on-the-host.ts";

const unit = `[Service]
Type=notify
Environment=ETCD_NAME=solo ETCD_DATA_DIR=/srv/solo ETCD_BCRYPT_COST=4
ExecStart=${programs}/etcd
[Install]
WantedBy=multi-user.target`;

test("a removed user and a replaced password stay out, whether the member serves or is stopped", async () => {
  const lab = await createLab({ hosts: tutorialHosts.slice(0, 1) });
  onTestFinished(() => lab.destroy());
  const operator = await OnTheHost.of(lab.host("etcd-host0"));
  const shell = (script: string) => operator.host.must(`PATH=$PATH:${programs}; ${script}`);
  await shell(`echo '${unit}' >/etc/systemd/system/etcd.service; systemctl enable --now etcd; etcdctl put kept yes
for user in root gone app; do etcdctl user add $user:first; etcdctl user grant-role $user root; done; etcdctl auth enable`);
  await operator.must("backup --here etcd.service --user root:first");
  await shell(`export ETCDCTL_USER=root:first; etcdctl del kept; etcdctl user delete gone
echo second | etcdctl user passwd app --interactive=false`);
  const reads = (...logins: readonly string[]) =>
    Promise.all(
      logins.map(async (login) => (await operator.etcdctl(`--user ${login} get kept`)).stdout.includes("yes")),
    );

  await operator.must("restore --here etcd.service --rehearse --user root:first");
  expect(await operator.must("restore --here etcd.service --yes --user root:first")).toMatch(
    /gone is only in the backup/,
  );
  expect(await reads("gone:first", "app:first", "app:second")).toEqual([false, false, true]);

  await shell("systemctl stop etcd");
  await operator.must("restore latest --here etcd.service --yes --anew --user root:first");
  expect(await reads("gone:first", "app:first", "app:second")).toEqual([false, false, true]);
}, 600_000);
