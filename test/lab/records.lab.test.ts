import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { createLab, type Lab } from "./lab.ts";
import { expectExit } from "./listed-clients.ts";
import { healthLine, Operator } from "./operator.ts";
import { said } from "../support/ended.ts";

describe("an operator's records", () => {
  const secured = { more: "auth: { enabled: true }" };
  let lab: Lab;
  let first: Operator;
  /** The operator who has rotated the CA. */
  let newest: Operator;
  beforeAll(async () => {
    lab = await createLab();
    first = await Operator.of(lab, secured);
    const up = await first.quorate(["up", "--yes"]);
    expect(up.code, said(up)).toBe(0);
  });
  afterAll(async () => {
    await lab.destroy();
  });

  test(
    "can be exported, and imported on a colleague's machine, which then works like the first",
    { tags: ["promise/lost-records"] },
    async () => {
      const passphrase = join(lab.folder, "passphrase");
      writeFileSync(passphrase, "correct horse battery staple\n", { mode: 0o600 });
      const exported = await first.quorate(["state", "export", "state.age", "--passphrase-file", passphrase]);
      expect(exported.code, said(exported)).toBe(0);
      const colleague = await Operator.of(lab, secured);
      const before = await colleague.quorate(["plan"]);
      expect(`${before.stdout}${before.stderr}`).toContain("E_TRUST_REPLACED");
      const imported = await colleague.quorate([
        ...["state", "import", join(first.folder, "state.age"), "--passphrase-file", passphrase],
      ]);
      expect(imported.code, said(imported)).toBe(0);
      const plan = await colleague.quorate(["plan"]);
      expect(plan.code, said(plan)).toBe(0);
      const issued = await colleague.quorate(["certs", "issue", "backup"]);
      expect(issued.code, said(issued)).toBe(0);
    },
  );

  test(
    "can be rebuilt from the hosts when they are lost, but the CA has to be replaced",
    { tags: ["promise/lost-records"] },
    async () => {
      const later = await Operator.of(lab, secured);
      const rebuilt = await later.quorate(["state", "rebuild", "--yes"]);
      expect(rebuilt.code, said(rebuilt)).toBe(0);
      expect(rebuilt.stdout).toContain("Rebuilt the records of lab from etcd-host0, etcd-host1, etcd-host2");
      const plan = await later.quorate(["plan"]);
      expect(plan.code, said(plan)).toBe(0);
      const log = await later.quorate(["log"]);
      expect(log.stdout).toContain("quorate up");
      // The hosts know the client that the colleague has issued a certificate to.
      expect(await expectExit(later, 3, "certs", "rotate-ca", "--yes")).toMatch(/E_CA_WAITS[^]*backup/);
      const issued = await later.quorate(["certs", "issue", "backup"]);
      expect(issued.code, said(issued)).toBe(0);
      const after = await later.quorate(["up", "--yes"]);
      expect(after.code, said(after)).toBe(0);
      for (const host of lab.hosts) expect(after.stdout).toMatch(healthLine(host.address));
      newest = later;
    },
  );

  test("from before that rotation restore nothing, whether or not the members run, until they are replaced", async () => {
    const snapshot = join(lab.folder, "snapshot.db");
    const endpoint = { ETCDCTL_ENDPOINTS: `https://${lab.host("etcd-host0").address}:2379` };
    expect(await newest.etcdctl(["snapshot", "save", snapshot], endpoint)).toMatchObject({ code: 0 });
    const restore = ["restore", "--snapshot", snapshot, "--yes"];
    const whileRunning = await first.quorate(restore);
    expect(said(whileRunning)).not.toContain("none of them serves");
    await expectExit(newest, 0, "stop", "--yes");
    for (const ended of [whileRunning, await first.quorate(restore), await first.quorate(["up", "--yes"])])
      expect([ended.code, said(ended)]).toEqual([1, expect.stringContaining("E_TRUST_REPLACED")]);
    const passphrase = ["--passphrase-file", join(lab.folder, "passphrase")];
    await expectExit(newest, 0, "state", "export", "state.age", ...passphrase);
    await expectExit(first, 0, "state", "import", join(newest.folder, "state.age"), "--replace", ...passphrase);
    expect(await expectExit(first, 0, ...restore)).not.toContain("E_TRUST_REPLACED");
    await expectExit(newest, 0, "health");

    const clean = await Operator.of(lab, secured);
    expect(await expectExit(clean, 0, ...restore)).toContain("this changes the CA");
    await expectExit(clean, 0, "health");
  });
});
