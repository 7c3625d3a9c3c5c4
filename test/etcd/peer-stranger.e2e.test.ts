/** The check of a peer port by a machine whose certificate that port is meant to refuse. */
import { describe, expect, onTestFinished, test } from "vitest";
import { openPeerProbe } from "../../src/adapters/etcd/peer-probe.ts";
import { testFolder } from "../pki/test-folder.ts";
import { onVersion } from "../support/matrix.ts";
import { realEtcd } from "../support/real-etcd.ts";
import { testAuthority } from "../support/test-certificates.ts";

const deadline = 5_000;
const cells = [
  ...onVersion("3.4.23").map((version) => ({ version, args: [] })),
  { version: "3.6.16", args: [] },
  { version: "3.6.16", args: ["--tls-max-version=TLS1.2"] },
];

describe.each(cells)("etcd $version $args", ({ version, args }) => {
  test("its refusal of another name or CA is an answer, and a process that is paused or gone gives none", async () => {
    const etcd = await realEtcd({ version, args: [...args, "--peer-cert-allowed-cn=member"] });
    onTestFinished(() => etcd.remove());
    const [member] = etcd.members;
    const serves = (pair: object | undefined, isStranger = true): Promise<boolean> =>
      openPeerProbe({ tls: async () => ({ ...etcd.tls, ...pair, isStranger }) }).peerServes(
        member?.peerUrl ?? "",
        deadline,
      );
    const ofOtherCa = testAuthority(testFolder(), "other-ca").issue("root", []);
    expect([await serves(undefined), await serves(ofOtherCa)]).toEqual([true, true]);
    expect(await serves(ofOtherCa, false)).toBe(false);
    await member?.pause();
    expect(await serves(undefined)).toBe(false);
    await member?.kill();
    expect(await serves(undefined)).toBe(false);
  });
});
