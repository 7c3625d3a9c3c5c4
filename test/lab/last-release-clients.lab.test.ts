/** Today's build goes on with a listed client to which a release has delivered its files. */
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { beforeAll, expect, it, onTestFinished } from "vitest";
import { openLedger } from "../../src/adapters/records/folder-ledger.ts";
import { quickMain } from "../releases/bundle-release.ts";
import { ofEarlierReleases, ofLastRelease } from "../releases/each-release.ts";
import { buildLastRelease, buildReleases, isFrom, type Release } from "../releases/releases.ts";
import { createLab } from "./lab.ts";
import { expectExit, hostsNamed, urlsOf } from "./listed-clients.ts";
import { Operator, said } from "./operator.ts";

const fileWith = (fields: string) =>
  `allow-single: true\nclients: { flannel: { hosts: [n1], unit: flanneld${fields} } }`;
const unit = "[Service]\nEnvironmentFile=/etc/flannel/etcd/flanneld.env\nExecStart=sleep infinity\n";

beforeAll(() => buildReleases());
beforeAll(() => buildLastRelease());

function deliveredClientOf(release: Release): void {
  const { folder } = release;
  const knowsAccess = isFrom("3c503d9", release);
  const more = fileWith(knowsAccess ? ", accept-full-access: true" : "");
  it("the client needs no change, and is judged by the release's record while its host is down", async () => {
    const lab = await createLab({ hosts: hostsNamed("a", "n1") });
    onTestFinished(() => lab.destroy());
    const node = lab.host("n1");
    const operator = await Operator.of(lab, { members: ["a"], more });
    const upByRelease = async (): Promise<void> => {
      const options = { cwd: operator.folder, env: operator.env, timeout: 300_000 };
      const ended = await lab.run([process.execPath, quickMain(folder), "up", "--yes"], options);
      expect(ended.code, said(ended)).toBe(0);
    };
    await upByRelease();
    await writeFile(join(node.root, "etc/systemd/system/flanneld.service"), unit);
    await node.must("systemctl daemon-reload && systemctl start flanneld && sleep 3");
    // This run records what the running client uses.
    await upByRelease();
    // Only the member's unit has changed, and not since 0.5.0.
    const planned: unknown = JSON.parse((await operator.quorate(["plan", "--json"])).stdout);
    expect(planned).toMatchObject({ stages: knowsAccess ? [] : [{ steps: [{ kind: "install-unit", member: "a" }] }] });

    await node.powerLoss();
    const records = await openLedger(join(operator.folder, ".quorate/lab")).clients();
    const uses = { endpoints: urlsOf(lab, ["a"]), presumed: [], certificate: { user: "flannel" } };
    expect(records).toMatchObject([{ name: "flannel on n1", ...uses }]);
    const file = await readFile(operator.file, "utf8");
    await writeFile(operator.file, file.replace(/^ {2}a: (.*)$/m, "  a: { address: $1, client: { port: 12379 } }"));
    expect(await expectExit(operator, 1, "plan", "--accept-downtime")).toContain("it is known to reach only a");
  }, 600_000);
}

ofEarlierReleases(deliveredClientOf, "f9c5b45");
ofLastRelease(deliveredClientOf);
