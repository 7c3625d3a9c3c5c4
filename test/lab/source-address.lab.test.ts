/** Every host dials from a second address, which no peer certificate names, so that no member finds a leader. */
import { appendFile } from "node:fs/promises";
import { expect, onTestFinished, test } from "vitest";
import { createLab } from "./lab.ts";
import { Operator } from "./operator.ts";
import { said } from "../support/ended.ts";

test("status and recover name the source address, and the advised step brings the cluster back", async () => {
  const lab = await createLab();
  onTestFinished(() => lab.destroy());
  const operator = await Operator.of(lab);
  const output = async (...args: string[]): Promise<string> => said(await operator.quorate(args)).replace(/\s+/g, " ");
  expect(await output("up", "--yes")).toMatch(/^exit 0/);
  const secondOf = (address: string): string => address.replace(/\d+$/, (last) => String(Number(last) + 100));
  for (const host of lab.hosts) {
    await host.must("systemctl stop etcd");
    for (const { address } of lab.hosts.filter((other) => other !== host)) {
      const [, way, device] = /^\S+ (.*dev (\S+))/.exec(await host.must(`ip route get ${address}`)) ?? [];
      await host.must(`ip address replace ${secondOf(host.address)}/32 dev ${device}`);
      await host.must(`ip route replace ${address}/32 ${way} src ${secondOf(host.address)}`);
    }
  }
  await Promise.all(lab.hosts.map((host) => host.must("systemctl start --no-block etcd")));

  const cause = "etcd-host0 dials its peers from 10.64.3.107, which its peer certificate does not name";
  await expect.poll(() => output("status"), { timeout: 120_000, interval: 3_000 }).toContain(cause);
  expect(await output("status")).toContain("add 10.64.3.107 to `tls.sans` and run `quorate up`");
  expect(await output("recover", "--dry-run")).toContain(cause);

  await appendFile(operator.file, `tls: { sans: [${lab.hosts.map(({ address }) => secondOf(address)).join(", ")}] }\n`);
  expect(await output("up", "--yes")).toMatch(/^exit 0/);
  expect(await output("status")).toContain("lab is healthy");
});
