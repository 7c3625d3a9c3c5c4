/** The contract of places, on a unit that quorate has written, and that another unit requires. */
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { eventually, placeContract } from "../places/contract.ts";
import { addDependent, data, digestsOf, onHost, succeeds } from "../places/on-host.ts";
import type { LabHost } from "./host.ts";
import { createLab, tutorialHosts, type Lab } from "./lab.ts";
import { Operator } from "./operator.ts";
import { said } from "../support/ended.ts";

let lab: Lab;
let host: LabHost;
let operator: Operator;
afterAll(() => lab?.destroy());

async function must(...args: string[]): Promise<string> {
  const ended = await operator.quorate([...args, "--yes"]);
  expect(ended.code, said(ended)).toBe(0);
  return said(ended);
}

placeContract(async () => {
  lab = await createLab({ hosts: tutorialHosts.slice(0, 1) });
  host = lab.host("etcd-host0");
  operator = await Operator.of(lab, { more: "allow-single: true" });
  await must("up");
  const exported = `${(await operator.quorate(["export", "etcdctl"])).stdout}\nexec "$0" "$@"`;
  const settings = { "advertise-client-urls": `https://${host.address}:2379` };
  return {
    ...onHost(lab, host),
    ...(await addDependent(host)),
    target: { file: operator.file },
    found: { kind: "systemd", name: host.name, data, settings },
    etcdctl: (_member, args, input = "") =>
      lab.run(["sh", "-c", exported, join(operator.etcd, "etcdctl"), ...args], { input }),
    definition: () => digestsOf(host, "/etc"),
  };
});

const dependentRuns = (): Promise<boolean> => succeeds(host, "systemctl is-active client");

test("`restart` names the unit that requires the member, and starts it again", async () => {
  expect(await must("restart", host.name, "--accept-downtime")).toContain("client.service");
  await eventually(dependentRuns).toBe(true);
});

test("`stop` names it, and a later `up` leaves it stopped", async () => {
  expect(await must("stop")).toContain("client.service");
  await must("up");
  expect(await dependentRuns()).toBe(false);
});
