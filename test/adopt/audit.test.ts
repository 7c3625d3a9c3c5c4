/** Advice that only `adopt` gives. Other tests check the advice for any cluster. */
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { setUpAdopt, type AdoptSetup, type AdoptOptions } from "./adopting.ts";
import { unitFact, type ForeignHost } from "./foreign-world.ts";
import { debian, kubespray, tutorial } from "./layouts.ts";

let setup: AdoptSetup;
beforeAll(() => {
  setup = setUpAdopt();
});
afterAll(() => setup.remove());

const caKey: AdoptOptions = { trust: { cert: undefined, key: undefined, caKey: "ca-key.pem" } };
const unitPath = "/etc/systemd/system/etcd.service";

/** The advice with this ID, as "MEMBER: TEXT". */
async function adviceWith(id: string, hosts: readonly ForeignHost[], how?: AdoptOptions): Promise<string[]> {
  const { advice } = await setup.adopt(hosts, how);
  return advice.filter((one) => one.id === id).map(({ member = "-", what }) => `${member}: ${what}`);
}
/** The hosts, with a change to the second one. */
const changeSecond = (
  hosts: readonly ForeignHost[],
  change: (host: ForeignHost) => Partial<ForeignHost>,
): ForeignHost[] => hosts.map((host, index) => (index === 1 ? { ...host, ...change(host) } : host));

describe("the audit reports", () => {
  test("a file that was changed after etcd started", async () => {
    const hosts = changeSecond(kubespray(setup.certificates), ({ files }) => ({
      files: {
        ...files,
        "/etc/etcd.env": (files["/etc/etcd.env"] ?? "").replace("SNAPSHOT_COUNT=10000", "SNAPSHOT_COUNT=7"),
      },
    }));
    expect(await adviceWith("pending-change", hosts, caKey)).toEqual([
      "etcd2: runs with other settings than its files say: snapshot-count 10000, on disk 7",
    ]);
    expect(await adviceWith("pending-change", kubespray(setup.certificates), caKey)).toEqual([]);
  });

  test("data of another user than the one that etcd runs as", async () => {
    const hosts = changeSecond(tutorial(setup.certificates), () => ({ dataOwners: ["root", "etcd"] }));
    expect(await adviceWith("data-owner", hosts)).toEqual([
      "etcd2: it runs as root, and files of its data belong to etcd",
    ]);
  });

  test("a configuration file that is newer than the process", async () => {
    const hosts = changeSecond(tutorial(setup.certificates), ({ processes }) => ({
      processes: processes.map((process) => ({ ...process, hasNewerFile: true })),
    }));
    expect(await adviceWith("pending-change", hosts)).toEqual([
      "etcd2: its configuration file was changed after it had started, so its settings are not known for certain",
    ]);
  });

  test("a variable that no file sets any more", async () => {
    const hosts = changeSecond(tutorial(setup.certificates), ({ files }) => ({
      files: { ...files, [unitPath]: (files[unitPath] ?? "").replace("--name=etcd2", "--name=${NODE_NAME}") },
    }));
    expect(await adviceWith("variable-unset", hosts)).toEqual([
      "etcd2: its unit names $NODE_NAME, and nothing sets it",
    ]);
    expect(await adviceWith("pending-change", hosts)).toEqual([
      "etcd2: runs with other settings than its files say: name etcd2, on disk not given",
    ]);
  });

  test("drop-ins, and reads them with the unit", async () => {
    const dropIn = `${unitPath}.d/quota.conf`;
    const hosts = changeSecond(tutorial(setup.certificates), ({ files }) => ({
      files: { ...files, [dropIn]: "[Service]\nEnvironment=ETCD_QUOTA_BACKEND_BYTES=4294967296\n" },
      units: { etcd: unitFact(unitPath, { user: "root", dropIns: [dropIn] }) },
    }));
    expect(await adviceWith("drop-ins", hosts)).toEqual([`etcd2: its unit has drop-ins: ${dropIn}`]);
    expect(await adviceWith("pending-change", hosts)).toEqual([
      "etcd2: runs with other settings than its files say: quota-backend-bytes not given, on disk 4294967296",
    ]);
  });

  test("a variable that this version of etcd ignores, and leaves it out of the cluster file", async () => {
    const hosts = kubespray(setup.certificates).map((host) => ({
      ...host,
      version: "3.6.16",
      files: { ...host.files, "/etc/etcd.env": `${host.files["/etc/etcd.env"]}ETCD_ENABLE_V2=true\n` },
      processes: host.processes.map((process) => ({
        ...process,
        environment: { ...process.environment, ETCD_ENABLE_V2: "true" },
      })),
    }));
    const { advice, spec } = await setup.adopt(hosts, caKey);
    expect(advice.filter(({ id }) => id === "variable-ignored").map(({ what }) => what)).toContain(
      "its environment says enable-v2",
    );
    expect(spec.etcd.settings).not.toHaveProperty("enable-v2");
  });

  test.each([
    ["3.5.1", "data-inconsistency-3.5", "3.5"],
    ["3.6.2", "first-3.6", "3.6"],
  ])(
    "that etcd %s is dangerous and must be upgraded first, and leaves the version out of the cluster file",
    async (version, id, line) => {
      const { advice, spec, problems } = await setup.adopt(
        tutorial(setup.certificates).map((host) => ({ ...host, version })),
      );
      const next = `before any other change, run \`quorate upgrade --to ${line}\``;
      expect(advice[0]).toMatchObject({
        id,
        severity: "critical",
        what: `every member: runs etcd ${version}`,
        do: next,
      });
      expect(spec.etcd.version).toBeUndefined();
      expect(problems).toEqual([]);
    },
  );

  test("a plaintext listener next to a TLS listener, and a certificate that all members share", async () => {
    const hosts = tutorial(setup.certificates);
    expect(await adviceWith("plain-listener", hosts)).toHaveLength(3);
    expect(await adviceWith("shared-certificate", hosts)).toEqual(["-: all members have the same certificate and key"]);
    expect(await adviceWith("plaintext-clients", hosts)).toEqual([]);
  });

  test("keys that every user of the host can read", async () => {
    const key = "/etc/etcd/ssl/etcd-key.pem";
    const hosts = changeSecond(tutorial(setup.certificates), () => ({ modes: { [key]: "0644" } }));
    const { advice } = await setup.adopt(hosts);
    expect(advice.filter(({ what }) => what.includes(key))).toMatchObject([{ member: "etcd2" }]);
  });

  test("etcd's default token", async () => {
    const hosts = debian(setup.certificates);
    expect(await adviceWith("default-token", hosts, { trust: "none", scheme: "http" })).toHaveLength(1);
    expect(await adviceWith("default-token", tutorial(setup.certificates))).toEqual([]);
  });
});
