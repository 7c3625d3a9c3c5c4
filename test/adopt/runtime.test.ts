/** Environment variables that are not flags of etcd are also written to the cluster file. */
import { afterAll, beforeAll, expect, test } from "vitest";
import { desiredOf } from "../../src/engine/plan/desired.ts";
import { setUpAdopt, type AdoptSetup } from "./adopting.ts";
import { unitFact } from "./foreign-world.ts";
import { tutorial } from "./layouts.ts";

let setup: AdoptSetup;
beforeAll(() => {
  setup = setUpAdopt();
});
afterAll(() => setup.remove());

test("a member keeps GOMAXPROCS after the first change", async () => {
  const hosts = tutorial(setup.certificates).map((host) => ({
    ...host,
    processes: host.processes.map((process) => ({ ...process, environment: { GOMAXPROCS: "4" } })),
  }));
  const { spec, text } = await setup.adopt(hosts);
  expect(text).toContain("GOMAXPROCS: 4");
  const [member] = spec.members;
  if (member === undefined) throw new Error("no member");
  expect(desiredOf(spec, member, "3.5.30", "amd64").unit.text).toContain("\nEnvironment=GOMAXPROCS=4\n");
});

test("a member keeps the variables of its unit, except possible secrets, proxies and different values, which are reported", async () => {
  const path = "/etc/systemd/system/etcd.service";
  const hosts = tutorial(setup.certificates).map((host) => {
    const unit = host.files[path] ?? "";
    const dropIn = `[Service]\nEnvironment=TZ=UTC HTTPS_PROXY=http://p:1 RACK=${host.address} "NOTE=two words"\nEnvironmentFile=/etc/more`;
    return {
      ...host,
      files: {
        ...host.files,
        [path]: unit
          .replace("ExecStart=", "Environment=USED=5000\nExecStart=")
          .replace(/(--name=)/, "--max-txn-ops=${USED} $1"),
        [`${path}.d/more.conf`]: dropIn,
        "/etc/more": "SSL_CERT_DIR=/etc/ca\nDB_PASSWORD=hunter2\nFEED=https://me:hunter2@example.org/\nETCDCTL_API=3\n",
      },
      units: { etcd: unitFact(path, { user: "root", dropIns: [`${path}.d/more.conf`] }) },
    };
  });
  const { spec, text, problems } = await setup.adopt(hosts);
  expect(spec.service.environment).toEqual({ SSL_CERT_DIR: "/etc/ca", TZ: "UTC" });
  const reported = problems.filter(({ code }) => code === "E_ADOPT_VARIABLES");
  expect(reported).toMatchObject([
    { severity: "warn", message: expect.stringMatching(/: DB_PASSWORD, FEED, HTTPS_PROXY, NOTE, RACK$/) },
  ]);
  expect(JSON.stringify([text, problems])).not.toContain("hunter2");
});
