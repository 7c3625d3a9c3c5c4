/** How each platform is recognized, and its steps. */
import { describe, expect, test } from "vitest";
import { byHand, onlyIf, otherwise } from "../../src/base/errors/advice.ts";
import { openingOf } from "../../src/base/errors/instructions.ts";
import type { Remedy } from "../../src/base/errors/remedy.ts";
import { everyPlatform, platformAt } from "../../src/platforms/every-platform.ts";
import { instructionsFor } from "../../src/platforms/instructions.ts";
import type { Site, SiteMember } from "../../src/platforms/site.ts";
import { remediesFor, sites, siteWith } from "./sites.ts";

const every: [string, Site][] = Object.entries(sites);

test("every platform has a site here", () => {
  expect(Object.keys(sites).toSorted()).toEqual(["plain", ...everyPlatform.map(({ id }) => id)].toSorted());
});

describe.each(every)("%s", (id, site) => {
  test("is recognized", () => {
    expect(platformAt(site).id).toBe(id);
  });

  test("has these steps", async () => {
    const blocks = remediesFor(site).map((remedy) => {
      const { steps } = instructionsFor([remedy], site);
      const lines = steps.map((step) => `  ${step.if === undefined ? "" : `${openingOf(step)}: `}${step.text}\n`);
      return `${JSON.stringify(remedy)}\n${lines.join("")}`;
    });
    await expect(blocks.join("\n")).toMatchFileSnapshot(`golden/${id}.txt`);
  });

  test("deletes no data and no claim", () => {
    const { next } = instructionsFor(remediesFor(site), site);
    expect(next).not.toMatch(/[` "]rm[ "]|delete (?!pod |it\b)|\bdown\b|volume rm|kubeadm reset/);
  });

  test.each(["--kubeconfig=/tmp/x", "x`; halt `", "x\n  do  halt", "x\u202Ey", "x'; halt; '"])(
    "keeps %j as one word that is no flag, or leaves a blank",
    (text) => {
      const members = site.members.map(({ origin, settings, ...member }, index) => ({
        ...member,
        name: `${text}${index}`,
        etcdName: text,
        id: text,
        settings: settings && { ...settings, "key-file": text, "wal-dir": `/${text}` },
        origin: origin && { ...origin, unit: origin.unit && text, container: origin.container && text },
      }));
      const hostile = { ...site, platform: id, access: "files" as const, members };
      const { steps } = instructionsFor(remediesFor(hostile), hostile);
      expect(steps.filter((step) => /\p{C}/u.test(step.text))).toEqual([]);
      const printed = steps.flatMap((step) => step.text.split("`").filter((_, index) => index % 2 === 1));
      const unquoted = printed.map((command) => command.replaceAll(/'[^']*'|\\'/g, ""));
      expect(unquoted.filter((command) => /halt|;| --kubeconfig/.test(command))).toEqual([]);
    },
  );
});

test.each<[string, Partial<SiteMember>, string?]>([
  ["a syslog without a unit", { origin: { wrappers: ["systemd"] } }],
  [
    "a unit that runs a container",
    { origin: { wrappers: ["systemd", "docker"], unit: "etcd.service", container: "e" } },
  ],
  ["a Procfile's prefix", { origin: { wrappers: ["compose"], container: "etcd1" } }, "http://127.0.0.1:2380"],
  ["a container of kubelet", { origin: { wrappers: ["docker"], container: "k8s_etcd_etcd-minikube" } }],
  ["Docker's log file without a name", { origin: { wrappers: ["docker"] } }],
  ["minikube", { dataDir: "/var/lib/minikube/etcd", origin: { namespace: "kube-system", pod: "etcd-a" } }],
  ["kubeadm's certificates alone", { settings: { "cert-file": "/etc/kubernetes/pki/etcd/server.crt" } }],
  ["hosts with numbers", {}, "https://etcd-0.example.org:2380"],
  ["an operator's bare pods", {}, "http://example-0000.example.default.svc:2380"],
  ["Bitnami's image at an unknown place", { dataDir: "/bitnami/etcd/data" }],
])("%s is no sign of a platform", (_, member, url = "https://10.0.0.1:2380") => {
  expect(platformAt(siteWith(["a"], () => url, member)).id).toBe("plain");
});

test("Podman is known by the control group", () => {
  const origin = { wrappers: ["container"], controlGroup: `/machine.slice/libpod-${"ab".repeat(32)}.scope` };
  const site = siteWith(["a"], () => "https://10.0.0.1:2380", { origin });
  expect(instructionsFor([{ kind: "stop", members: ["a"] }], site).commands).toEqual([
    ["podman", "stop", "ab".repeat(6)],
  ]);
});

test("a CPU limit is lifted on the slice that has it, not on the member's unit", () => {
  const origin = { wrappers: ["systemd"], unit: "etcd.service", controlGroup: "/sys/fs/cgroup/data.slice" };
  const site = siteWith(["a"], () => "https://10.0.0.1:2380", { origin });
  expect(instructionsFor([{ kind: "raise-cpu", member: "a", limitCores: 0.1 }], site).commands).toEqual([
    ["systemctl", "set-property", "data.slice", "CPUQuota="],
  ]);
});

test("Bitnami's chart is recovered without a login, which would need a quorum", () => {
  expect(instructionsFor([{ kind: "recover", survivor: "kv-2" }], sites["bitnami-chart"]).commands).toEqual([
    ["quorate", "recover", "--kube", "shop/kv"],
  ]);
});

test("the operator's endpoints win over the platform's way to etcdctl", () => {
  const site = { ...sites.statefulset, etcdctlWords: ["--endpoints", "127.0.0.1:1"] };
  expect(instructionsFor([{ kind: "disarm-alarms" }], site).commands).toEqual([
    ["etcdctl", "alarm", "disarm", "--endpoints", "127.0.0.1:1"],
  ]);
});

test("a branch has its condition on every step, and once in the sentence", () => {
  const stop: Remedy = { kind: "stop", members: ["a"] };
  const remedies = [onlyIf("x", byHand`one`), onlyIf("x", byHand`two`), otherwise(stop), otherwise(byHand`four`)];
  const { next, steps } = instructionsFor(remedies, sites.plain);
  expect(next).toBe("if x, one; then two; otherwise stop a; then four");
  expect(steps.map((step) => [openingOf(step), step.text])).toEqual([
    ["if x", "one"],
    ["if x", "two"],
    ["otherwise", "stop a"],
    ["otherwise", "four"],
  ]);
});

describe("a member with a configuration file", () => {
  const withFile = (site: Site, path?: string): Site => ({
    ...site,
    members: site.members.map((member, index) => (index === 2 ? { ...member, configFile: { path } } : member)),
  });
  const set: Remedy = { kind: "set-flags", members: ["c"], flags: { "force-new-cluster": "true" } };

  test.each(["plain", "systemd", "docker", "compose"] as const)("gets a key in it, and no flag: %s", (id) => {
    expect(instructionsFor([set], withFile(sites[id], "/etc/etcd.yml")).next).toBe(
      'in the configuration file /etc/etcd.yml of c, set "force-new-cluster: true"',
    );
  });

  test("has the keys of TLS in sections", () => {
    const remove: Remedy = { kind: "remove-flags", members: ["c"], flags: ["cert-file", "peer-key-file"] };
    expect(instructionsFor([remove], withFile(sites.plain)).next).toBe(
      'in the configuration file of c, remove "cert-file" under client-transport-security and "key-file" under peer-transport-security',
    );
  });

  test("leaves the flag to the other members", () => {
    expect(instructionsFor([{ ...set, members: [] }], withFile(sites.plain)).next).toMatch(
      /file of c, set "force-new-cluster: true".*of a and b, set --force-new-cluster=true/,
    );
  });

  test("is not sent to the file that RKE2 writes at each start", () => {
    expect(instructionsFor([{ ...set, members: [] }], withFile(sites.rke2))).toEqual(
      instructionsFor([{ ...set, members: [] }], sites.rke2),
    );
  });
});

test("Bitnami's image does not show whose chart has made the StatefulSet", () => {
  const site = sites["bitnami-chart"];
  expect(platformAt(site).name).toBe("a StatefulSet with Bitnami's image");
  expect(instructionsFor([{ kind: "restore" }], site).next).toContain("only for Bitnami's own chart");
});
