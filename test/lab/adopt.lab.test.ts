/** Follows docs/adopt.md on clusters that were built by different tools, while clients send requests. */
import { readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { debian, etcdadm } from "../adopt/layouts.ts";
import { explores } from "../support/matrix.ts";
import { archivesOf } from "./archives.ts";
import { buildByKubespray, buildByTutorial, memberCertificate, tutorialCertificates } from "./by-hand.ts";
import { buildByLayout } from "./by-layout.ts";
import { members, nothingToDo, underLoad } from "./change.ts";
import { Guide } from "./guide.ts";
import { createLab, type Lab } from "./lab.ts";
import { healthLine, Operator } from "./operator.ts";
import { said } from "../support/ended.ts";

/** A lab, and an operator without a cluster file. */
async function withoutFile(of?: Parameters<typeof Operator.of>[1]): Promise<{ lab: Lab; operator: Operator }> {
  const lab = await createLab();
  const operator = await Operator.of(lab, of);
  await rm(operator.file);
  return { lab, operator };
}

/** PID and start time of etcd on each host. Equal values mean that etcd was not restarted. */
const started = (lab: Lab): Promise<string[]> =>
  Promise.all(lab.hosts.map((host) => host.must("systemctl show -p MainPID,ExecMainStartTimestampMonotonic etcd")));

/** Adds the source of etcd's binaries to the cluster file, because `adopt` cannot find it out. */
async function releasesFrom(operator: Operator, from: string): Promise<void> {
  const text = await readFile(operator.file, "utf8");
  await writeFile(operator.file, `${text}release: { sources: [given], from: ${from} }\n`);
}

/** Makes quorate's changes fail: no service of the host may run programs from /opt, where quorate installs etcd. */
const onlyOldPrograms = `mkdir -p /etc/systemd/system/service.d
printf '[Service]\\nNoExecPaths=/opt\\n' > /etc/systemd/system/service.d/programs.conf
systemctl daemon-reload`;

/** Clusters by the tool that built them. */
const clusters = {
  tutorial: "a cluster that was built with the tutorial's steps",
  debian: "a cluster that was built with Debian's package, without TLS",
  kubespray: "a cluster that kubespray built, with a certificate per member",
  etcdadm: "a cluster that etcdadm built",
};

describe(clusters.tutorial, () => {
  let lab: Lab;
  let operator: Operator;
  const guide = new Guide("adopt");
  const inUnits = (): Promise<string[]> =>
    Promise.all(
      lab.hosts.map((host) =>
        host.must("cat /etc/systemd/system/etcd.service; find /etc/etcd /etc/kubernetes /root/local | sort"),
      ),
    );

  beforeAll(async () => {
    ({ lab, operator } = await withoutFile());
    const addresses = lab.hosts.map(({ address }) => address);
    await buildByTutorial(
      lab,
      await tutorialCertificates(operator.folder, addresses),
      "3.5.30",
      "--snapshot-count=5000 ",
    );
  });
  afterAll(async () => {
    await lab.destroy();
  });

  test("is not changed by `adopt --look`, which prints the cluster file and the audit", async () => {
    const before = await inUnits();
    const [look] = await guide.follow(operator, "Look first");
    const page = look?.ended.stdout ?? "";
    for (const rule of ["runs-as-root", "shared-certificate", "plain-listener"]) expect(page).toContain(rule);
    expect(page).toContain("etcd-host2: 10.66.3.86");
    await expect(readFile(operator.file, "utf8")).rejects.toThrow(/ENOENT/);
    for (const host of lab.hosts) expect((await host.exec("test -e /var/lib/quorate")).code).toBe(1);
    expect(await inUnits()).toEqual(before);
  });

  test(
    "is adopted from one host without a restart, and then there is nothing to do",
    { tags: ["promise/adopt"] },
    async () => {
      const [before, units] = [await started(lab), await inUnits()];
      await guide.follow(operator, "Take it over");
      const text = await readFile(operator.file, "utf8");
      expect(text).toContain("snapshot-count: 5000");
      expect(text).toContain("token: etcd-cluster-0");
      const plan = await operator.quorate(["plan"]);
      expect(plan.code, said(plan)).toBe(0);
      const up = await operator.quorate(["up", "--yes"]);
      expect(up.code, said(up)).toBe(0);
      for (const host of lab.hosts) expect(up.stdout).toMatch(healthLine(host.address));
      expect(await started(lab)).toEqual(before);
      expect(await inUnits()).toEqual(units);
    },
  );

  test(
    "gets its lost records back from the hosts before its first change",
    { tags: ["promise/lost-records"] },
    async () => {
      await rm(join(operator.folder, ".quorate"), { recursive: true });
      for (const words of [["state", "rebuild", "--yes"], ["health"], ["plan"]]) {
        const ended = await operator.quorate(words);
        expect(ended.code, said(ended)).toBe(0);
      }
    },
  );

  test("keeps its units when members are restarted or stopped", async () => {
    const units = await inUnits();
    await lab.host("etcd-host1").must("systemctl restart etcd");
    const plan = await operator.quorate(["plan"]);
    expect(plan.code, said(plan)).toBe(0);
    await lab.host("etcd-host2").must("systemctl stop etcd");
    const up = await operator.quorate(["up", "--yes"]);
    expect(up.code, said(up)).toBe(0);
    expect(await inUnits()).toEqual(units);
  });

  test("gets its old unit back when the first changed member does not start", async () => {
    const unit = (): Promise<string[]> => Promise.all(lab.hosts.map((host) => host.must("systemctl cat etcd")));
    const [adopted, units, before] = [await readFile(operator.file, "utf8"), await unit(), await started(lab)];
    await releasesFrom(operator, operator.etcd);
    const text = await readFile(operator.file, "utf8");
    await writeFile(operator.file, text.replace("snapshot-count: 5000", "snapshot-count: 6000"));
    for (const host of lab.hosts) await host.must(onlyOldPrograms);
    await underLoad(operator, "first change that fails", async (context) => {
      const up = await context(() => operator.quorate(["up", "--yes"]));
      console.log(said(up));
      expect(up.code, said(up)).toBe(1);
      expect(said(up).replace(/\s+/g, " ")).toMatch(/etcd-host\d was restored to its earlier settings, and is healthy/);
      await writeFile(operator.file, adopted);
    });
    for (const host of lab.hosts) await host.must("rm -r /etc/systemd/system/service.d; systemctl daemon-reload");
    expect(await unit()).toEqual(units);
    expect((await started(lab)).filter((one, index) => one !== before[index])).toHaveLength(1);
  });

  test("gets quorate's units, and is restarted for the first time, when a setting changes", async () => {
    const before = await started(lab);
    await releasesFrom(operator, operator.etcd);
    await underLoad(operator, "first change of the tutorial's cluster", async (context) => {
      await guide.follow(operator, "The first change", context);
    });
    // There are no binaries of such a version for the tests.
    expect(guide.left).toEqual(["A version that can lose data"]);
    for (const host of lab.hosts) {
      const line = await host.must("tr '\\000' ' ' </proc/$(systemctl show --value -p MainPID etcd)/cmdline");
      expect(line).toContain("--snapshot-count=6000");
      expect(line).toContain("--client-cert-auth=true");
    }
    expect((await started(lab)).every((one, index) => one !== before[index])).toBe(true);
  });
});

describe(clusters.kubespray, () => {
  let lab: Lab;
  let operator: Operator;
  beforeAll(async () => {
    ({ lab, operator } = await withoutFile());
    const addresses = lab.hosts.map(({ address }) => address);
    const files = await tutorialCertificates(join(operator.folder, "ssl"), addresses);
    await buildByKubespray(lab, files, "3.5.30");
  });
  afterAll(() => lab.destroy());

  test("is adopted with the CA's key through sudo, and its first change fails no client request", async () => {
    const hosts = lab.hosts.map(({ address }) => `ops@${address}`);
    const adopt = await operator.quorate([
      "adopt",
      ...hosts,
      "--cacert",
      "ssl/ca.pem",
      "--ca-key",
      "ssl/ca-key.pem",
      "--name",
      "k8s",
      "--yes",
    ]);
    expect(adopt.code, said(adopt)).toBe(0);
    const plan = await operator.quorate(["plan"]);
    expect(plan.code, said(plan)).toBe(0);
    await releasesFrom(operator, operator.etcd);
    const text = await readFile(operator.file, "utf8");
    await writeFile(operator.file, text.replace("snapshot-count: 10000", "snapshot-count: 20000"));
    await underLoad(operator, "first change of kubespray's cluster", async (context) => {
      const up = await context(() => operator.quorate(["up", "--yes"]));
      expect(up.code, said(up)).toBe(0);
    });
  });

  test("rejects client certificates on the peer port once every member has a certificate from quorate", async () => {
    const text = await readFile(operator.file, "utf8");
    await writeFile(operator.file, text.replace(/ {2}peers: \w+\n/, ""));
    const up = await operator.quorate(["up", "--yes"]);
    expect(up.code, said(up)).toBe(0);
    for (const host of lab.hosts) {
      const line = await host.must("tr '\\000' ' ' </proc/$(systemctl show --value -p MainPID etcd)/cmdline");
      expect(line).toContain("--peer-cert-allowed-cn=k8s-peer");
    }
  });
});

describe(clusters.debian, () => {
  let lab: Lab;
  let operator: Operator;
  beforeAll(async () => {
    ({ lab, operator } = await withoutFile({ version: "3.4.23" }));
    const certificates = async (): Promise<{ ca: string; cert: string; key: string }> => ({
      ca: "",
      cert: "",
      key: "",
    });
    await buildByLayout(lab, { hosts: debian, certificates, version: "3.4.23" });
  });
  afterAll(() => lab.destroy());

  test("is adopted from one host without a restart", async () => {
    const before = await started(lab);
    const adopt = await operator.quorate(["adopt", "10.64.3.7", "--ssh-user", "root", "--yes"]);
    console.log(adopt.stdout);
    expect(adopt.code, said(adopt)).toBe(0);
    expect(adopt.stdout).toContain("Debian's package");
    const text = await readFile(operator.file, "utf8");
    expect(text).toContain("tls: off");
    expect(text).toContain("quota-backend-bytes: 4294967296");
    const plan = await operator.quorate(["plan"]);
    expect(plan.code, said(plan)).toBe(0);
    expect(await started(lab)).toEqual(before);
  });

  const target = explores ? "3.7.3" : "3.5.35";

  test(`is upgraded from 3.4 to ${target} as its first change, and keeps the package's unit file`, async () => {
    await releasesFrom(operator, await archivesOf(["3.4.23", "3.5.35", "3.6.16", "3.7.3"]));
    await underLoad(operator, `first change of Debian's cluster: upgrade from 3.4.23 to ${target}`, async (context) => {
      const up = await context(() => operator.quorate(["upgrade", "--to", target, "--yes"], { timeout: 550_000 }));
      expect(up.code, said(up)).toBe(0);
    });
    expect((await members(operator)).map(({ version }) => version)).toEqual(lab.hosts.map(() => target));
    for (const host of lab.hosts) {
      await host.must("grep -q 'man:etcd' /lib/systemd/system/etcd.service");
      expect(await host.must("systemctl show --value -p FragmentPath,User etcd")).toContain("/etc/systemd/system");
      expect((await host.must("stat -c %U /var/lib/etcd/default/member")).trim()).toBe("etcd");
    }
  });
});

describe(clusters.etcdadm, () => {
  let lab: Lab;
  let operator: Operator;
  beforeAll(async () => {
    ({ lab, operator } = await withoutFile());
    const files = await tutorialCertificates(
      operator.folder,
      lab.hosts.map(({ address }) => address),
    );
    const text = (path: string): Promise<string> => readFile(path, "utf8");
    await buildByLayout(lab, {
      hosts: etcdadm,
      version: "3.5.30",
      async certificates({ address }, index) {
        const own = await memberCertificate(files, `etcd${index + 1}`, address);
        return { ca: await text(files.ca), cert: await text(own.cert), key: await text(own.key) };
      },
    });
  });
  afterAll(() => lab.destroy());

  test("is adopted with its CA without a restart", async () => {
    const before = await started(lab);
    const trust = ["--cacert", "ca.pem", "--ca-key", "ca-key.pem", "--name", "prod"];
    const adopt = await operator.quorate(["adopt", "10.64.3.7", "--ssh-user", "root", ...trust, "--yes"]);
    console.log(adopt.stdout);
    expect(adopt.code, said(adopt)).toBe(0);
    expect(adopt.stdout).toContain("etcdadm");
    const plan = await operator.quorate(["plan"]);
    expect(plan.code, said(plan)).toBe(0);
    expect(await started(lab)).toEqual(before);
  });

  test("applies its first change", async () => {
    await releasesFrom(operator, operator.etcd);
    const text = await readFile(operator.file, "utf8");
    await writeFile(
      operator.file,
      text.replace(/^etcd:.*\n/m, (line) => `${line}  settings: { snapshot-count: 20000 }\n`),
    );
    await operator.exits(0, ["up", "--yes"]);
    for (const host of lab.hosts) expect(await host.must("pgrep -ax etcd")).toContain("--snapshot-count=20000");
    await nothingToDo(operator);
  });
});
