/** quorate on the member's own machine, without a file, a flag or SSH. etcdctl judges. The tests build on each other. */
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { tutorialCertificates } from "./by-hand.ts";
import { buildByRow } from "./by-row.ts";
import { until } from "./execute.ts";
import { createLab, type Lab } from "./lab.ts";
import { OnTheHost, programs, shred } from "./on-the-host.ts";

let lab: Lab;
let here: OnTheHost;

beforeAll(async () => {
  lab = await createLab();
  here = await OnTheHost.of(lab.host("etcd-host0"));
});
afterAll(() => lab.destroy());

const doctor = "doctor --sample 0.5";
const fix = `${doctor} --fix --yes`;
const valueOf = async (key: string, flags = ""): Promise<string> =>
  (await here.etcdctl(`${flags} get ${key} --print-value-only`)).stdout;

test("says that there is no etcd, finds a user's own process, and lists two with their flags", async () => {
  expect(await here.must(doctor, 1, "ops")).toContain("no etcd was found on this machine");
  const start = async (flags: string): Promise<string> => {
    const etcd = `setpriv --reuid ops --regid ops --init-groups ${programs}/etcd ${flags}`;
    return (await here.host.must(`cd /home/ops; ${etcd} </dev/null >>etcd.log 2>&1 & echo $!`)).trim();
  };
  const first = await start("");
  await here.untilServing("");
  expect(await here.must(doctor, 0, "ops")).toMatch(new RegExp(`^Cluster: the process ${first} .*\\netcd is healthy`));

  const urls = "--listen-client-urls http://127.0.0.1:3379 --advertise-client-urls http://127.0.0.1:3379";
  const second = await start(`--name b ${urls} --listen-peer-urls http://127.0.0.1:3380`);
  await here.untilServing("--endpoints 127.0.0.1:3379");
  const listed = await here.must("health", 1, "ops");
  expect(listed).toContain(`\`--here ${first}\` for the process ${first}`);
  expect(listed).toContain(`\`--here ${second}\` for the process ${second} (member b)`);
  expect(await here.must(`health --here ${second}`, 0, "ops")).toContain("127.0.0.1:3379 is healthy");
  await here.host.must(`kill -9 ${first} ${second}`);
});

const digests = (): Promise<string> => here.host.must("find /etc -type f -exec sha256sum {} + | sort");

describe("a single unit with etcd's default addresses", () => {
  let before: string;
  beforeAll(async () => {
    const unit = `[Service]\nType=notify\nUser=store\nEnvironmentFile=/etc/default/etcd\nExecStart=${programs}/etcd
Restart=on-failure\nRestartSec=3\n[Install]\nWantedBy=multi-user.target`;
    await here.host.must(`useradd --system store; install -d -m 700 -o store /srv/solo
printf 'ETCD_NAME=solo\\nETCD_DATA_DIR=/srv/solo\\nETCD_QUOTA_BACKEND_BYTES=16777216\\n' >/etc/default/etcd
echo '${unit}' >/etc/systemd/system/etcd.service
printf '[Unit]\\nRequires=etcd.service\\n[Service]\\nExecStart=/bin/sleep infinity\\n' >/etc/systemd/system/client.service
systemctl daemon-reload; systemctl enable --now etcd`);
    before = await digests();
    await here.etcdctl("put kept yes");
  });
  afterAll(() => here.host.must("systemctl disable --now etcd; rm -r /var/lib/quorate"));

  test("is read without root, which is named as what would add more", async () => {
    const status = await here.must("status", 0, "ops");
    expect(status).toMatch(/^Cluster: the unit etcd \(member solo\) at http:\/\/localhost:2379/);
    expect(status).toContain("with sudo");
  });

  test("is recovered from a damaged database, only with the cluster's name, and stays on loopback", async () => {
    await here.host.must(`systemctl stop etcd; ${shred("/srv/solo")}; systemctl start etcd; true`);
    expect(await here.must(doctor, 3)).toMatch(/the database of solo is damaged[^]*`quorate recover/);
    expect(await here.must(`${doctor} --fix`, 1)).toContain("E_NOT_CONFIRMED");
    expect(await here.host.must("ls /var/lib | grep quorate; true")).toBe("");
    expect(await here.must(fix, 1)).toContain("give --yes --name etcd");
    await here.killAt("stop etcd.*: done", `${fix} --name etcd`);
    await here.must(`${fix} --name etcd`);
    expect(await valueOf("kept")).toBe("yes\n");
    expect(await here.host.must("ss -Hltn 'sport = 2379 or sport = 2380' | awk '{ print $4 }' | sort")).toBe(
      "127.0.0.1:2379\n127.0.0.1:2380\n",
    );
    expect(await here.host.must("ls /empty")).toBe("");
    expect(await digests()).toBe(before);
  });

  test("accepts writes again after NOSPACE", async () => {
    await here.host.must(`while head -c 900000 /dev/zero | ${programs}/etcdctl put hot; do :; done`);
    expect((await here.etcdctl("alarm list")).stdout).toContain("NOSPACE");
    await here.must(fix);
    expect((await here.etcdctl("put later too")).code).toBe(0);
  });

  test("gets its backup back when its data is gone", async () => {
    await here.must("backup --vault /root/vault");
    await here.host.must("systemctl stop etcd; rm -r /srv/solo/member");
    await here.must(`${fix} --name etcd --vault /root/vault`);
    expect([await valueOf("kept"), await valueOf("later")]).toEqual(["yes\n", "too\n"]);
  });

  test("is restored from the usual backup location, and the unit that requires it runs again", async () => {
    await here.must("backup");
    await here.etcdctl("del kept");
    await here.host.must("systemctl start client");
    expect(await here.must("restore --dry-run")).toContain("systemd stops client.service together with solo");
    await here.killAt("stop etcd.*: done", "restore --yes");
    expect((await here.host.exec("systemctl is-active client")).stdout).not.toBe("active\n");
    await here.must(`${fix} --name etcd`);
    expect(await valueOf("kept")).toBe("yes\n");
    expect(await here.host.must("systemctl is-active client")).toBe("active\n");
    expect(await digests()).toBe(before);
  });

  test("is recovered from the WAL of a directory that is younger than its last repair, and is told of its quota", async () => {
    await here.host.must("systemctl stop etcd; rm -r /srv/solo/member; systemctl start etcd");
    await here.etcdctl("put young yes");
    await here.host.must(`while head -c 900000 /dev/zero | ${programs}/etcdctl put hot; do :; done`);
    await here.must("recover-space --yes");
    await here.host.must(`head -c 900000 /dev/zero | ${programs}/etcdctl put hot`);
    await here.host.must(`systemctl stop etcd; ${shred("/srv/solo")}`);
    const answer = await here.must(doctor, 3);
    expect(answer).toContain("run `quorate recover`");
    expect(answer).not.toContain("systemctl start");
    expect(await here.must("recover --yes --name etcd")).toContain("rejects writes: run `quorate recover-space`");
    await here.must("recover-space --yes");
    expect((await here.etcdctl("put later again")).code).toBe(0);
    expect(await valueOf("young")).toBe("yes\n");
  });
});

describe("one of three units with TLS, whose other hosts it cannot reach", () => {
  const ssl = "/etc/kubernetes/ssl";
  const login = `--cacert /root/ca.pem --cert /root/etcd.pem --key /root/etcd-key.pem --endpoints https://10.64.3.7:2379`;

  beforeAll(async () => {
    const addresses = lab.hosts.map(({ address }) => address);
    const files = await tutorialCertificates(`${lab.folder}/certificates`, addresses);
    await buildByRow(lab, { saidBy: [], unit: "etcd-main" }, files, "3.5.30");
    await here.host.must(`cp ${ssl}/*.pem /root; cp ${programs}/etcdctl /usr/local/bin`);
    await here.etcdctl(`${login} put kept thrice`);
  });

  async function expectWhole(): Promise<void> {
    expect(await valueOf("kept", `${login} --consistency s`)).toBe("thrice\n");
    const list = (await here.etcdctl(`${login} member list`)).stdout.trim().split("\n");
    expect(list.map((line) => line.split(", ").at(-1))).toEqual(["false", "false", "false"]);
    expect((await here.etcdctl(`${login} endpoint health --cluster`)).code).toBe(0);
  }

  test("is rebuilt when its data is gone", async () => {
    await here.host.must("systemctl stop etcd-main; rm -r /var/lib/etcd/member; systemctl start etcd-main; true");
    await until("it to fail", 60_000, async () => {
      return (await here.host.exec("journalctl -u etcd-main | grep -q 'already been bootstrapped'")).code === 0;
    });
    await here.must(fix);
    await expectWhole();
  });

  test("is rebuilt when its database is damaged, also after a kill", async () => {
    await here.host.must(`systemctl stop etcd-main; ${shred("/var/lib/etcd")}; systemctl start etcd-main; true`);
    await here.killAt("remove it from the cluster.*: done", fix);
    await here.must(fix);
    await expectWhole();
  });

  test("is not restored alone, and no other member is rebuilt from its host", async () => {
    await here.etcdctl(`${login} snapshot save /root/all.db`);
    expect(await here.must("restore --snapshot /root/all.db --yes", 1)).toContain("E_NEEDS_HOSTS");
    expect(await here.must("rebuild etcd-host1 --force --yes", 1)).toContain("E_NEEDS_HOSTS");
    expect(await here.must("recover --yes")).toContain("No damage was found");
    await expectWhole();
  });
});
