/** Two copies of the records that 0.4.0 has let part join under today's build. */
import { cpSync } from "node:fs";
import { join } from "node:path";
import { beforeAll, expect, onTestFinished, test } from "vitest";
import { quickMain } from "../releases/bundle-release.ts";
import { ofRelease } from "../releases/each-release.ts";
import { buildLastRelease } from "../releases/releases.ts";
import { createLab } from "./lab.ts";
import { expectExit } from "./listed-clients.ts";
import { Operator } from "./operator.ts";

interface Listing {
  certificates: { use: string; revoked?: object }[];
}

const more = "tls: { revocation: true }";

beforeAll(() => buildLastRelease());

ofRelease("f310340", ({ folder }) => {
  test("each learns what the other has issued and revoked, and no member restarts", async () => {
    const lab = await createLab();
    onTestFinished(() => lab.destroy());
    const old = { more, main: quickMain(folder) };
    const [oldFirst, oldSecond] = [await Operator.of(lab, old), await Operator.of(lab, old)];
    const issue = (operator: Operator, name: string) =>
      expectExit(operator, 0, "certs", "issue", name, "--out", join(lab.folder, name));
    await expectExit(oldFirst, 0, "up", "--yes");
    cpSync(join(oldFirst.folder, ".quorate"), join(oldSecond.folder, ".quorate"), {
      recursive: true,
      verbatimSymlinks: true,
    });
    for (const name of ["one", "two"]) await issue(oldFirst, name);
    await expectExit(oldFirst, 0, "certs", "revoke", "one", "--yes");
    for (const name of ["three", "four"]) await issue(oldSecond, name);
    // The members' CRL is not of these records, so 0.4.0 stores this revocation and cannot put it in force.
    await expectExit(oldSecond, 1, "certs", "revoke", "three", "--yes");

    const processes = () => Promise.all(lab.hosts.map((host) => host.must("systemctl show -p InvocationID etcd")));
    const before = await processes();
    const first = await Operator.of(lab, { more, folder: oldFirst.folder });
    const second = await Operator.of(lab, { more, folder: oldSecond.folder });
    // The older copy goes first, which is the harder order.
    for (const operator of [second, first]) await expectExit(operator, 0, "up", "--yes");
    expect(await processes()).toEqual(before);

    const isAccepted = async (name: string, address: string): Promise<boolean> => {
      const file = (base: string) => join(lab.folder, name, base);
      const login = ["--cacert", file("ca.pem"), "--cert", file(`${name}.pem`), "--key", file(`${name}-key.pem`)];
      const request = ["--command-timeout=2s", `--endpoints=https://${address}:2379`, "endpoint", "status"];
      return (await lab.run([join(first.etcd, "etcdctl"), ...login, ...request])).code === 0;
    };
    const hasAccess = { one: false, two: true, three: false, four: true };
    for (const [name, expected] of Object.entries(hasAccess))
      for (const { address } of lab.hosts)
        expect(await isAccepted(name, address), `${name} at ${address}`).toBe(expected);
    for (const operator of [second, first]) {
      await expectExit(operator, 0, "plan");
      const { certificates } = await operator.json<Listing>(["certs"]);
      const listed = certificates.map(({ use, revoked }) => [use.replace("client ", ""), revoked === undefined]);
      expect(Object.fromEntries(listed)).toMatchObject(hasAccess);
    }
  }, 900_000);
});
