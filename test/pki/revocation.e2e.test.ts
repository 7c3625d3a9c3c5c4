/** How the real etcd reads a CRL. quorate's handling of CRLs relies on this behaviour. */
import { readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { issueClient } from "../../src/adapters/pki/issue-client.ts";
import { caOf } from "../../src/adapters/pki/open-authority.ts";
import { serialOf } from "./inspect-pem.ts";
import { revocationList } from "../../src/adapters/pki/revocations.ts";
import { onVersion } from "../support/matrix.ts";
import { httpStatus } from "../support/http-status.ts";
import { testFolder } from "./test-folder.ts";
import { loopbackSpec, trustedEtcd } from "./trusted-etcd.ts";

const day = 86_400_000;
/** One patch version per minor version. */

test.each(onVersion("3.5.30"))(
  "etcd %s checks only the serial numbers in a CRL, not its issuer or expiry, and refuses every client when the file is missing",
  async (version) => {
    const folder = testFolder();
    const spec = await loopbackSpec(folder, {}, 1);
    const ca = caOf(spec, spec.tls!, {});
    const lost = await issueClient(spec, "lost");
    const file = join(folder, "revoked.crl");
    const put = (bytes: Uint8Array | string): void => {
      writeFileSync(`${file}.next`, bytes);
      renameSync(`${file}.next`, file);
    };
    const entries = [{ serial: serialOf(lost.cert), at: Date.now() }];
    const now = Date.now();
    const empty = await revocationList(ca, [], { now, days: 30, number: 1 });
    const full = await revocationList(ca, entries, { now, days: 30, number: 2 });
    put(empty);
    const etcd = await trustedEtcd(version, spec, folder, [`--client-crl-file=${file}`, `--peer-crl-file=${file}`]);
    const url = `${etcd.members[0]!.clientUrl}/health`;
    const identity = { ca: etcd.client.ca, cert: lost.cert, key: readFileSync(lost.files.key, "utf8") };
    /** The HTTP status for the revoked client and for another client. */
    const answers = async (): Promise<readonly number[]> => [
      await httpStatus(url, identity),
      await httpStatus(url, etcd.client),
    ];
    const [both, otherOnly, none] = [
      [200, 200],
      [0, 200],
      [0, 0],
    ];
    expect(await answers()).toEqual(both);
    put(full);
    expect(await answers()).toEqual(otherOnly);
    put(await revocationList(ca, entries, { now: now - 60 * day, days: 30, number: 3 }));
    expect(await answers(), "an expired CRL").toEqual(otherOnly);
    const foreign = await loopbackSpec(testFolder(), {}, 1);
    put(await revocationList(caOf(foreign, foreign.tls!, {}), entries, { now, days: 30, number: 1 }));
    expect(await answers(), "a CRL of another CA").toEqual(otherOnly);
    put(Buffer.concat([empty, full]));
    expect(await answers(), "two CRLs in one file").toEqual(version.startsWith("3.6.") ? both : none);
    const pem = `-----BEGIN X509 CRL-----\n${Buffer.from(full).toString("base64")}\n-----END X509 CRL-----\n`;
    put(pem);
    expect(await answers(), "PEM").toEqual(version.startsWith("3.6.") ? none : otherOnly);
    put("");
    expect(await answers(), "an empty file").toEqual(none);
    rmSync(file);
    expect(await answers(), "no file").toEqual(none);
    put(full);
    expect(await answers()).toEqual(otherOnly);
  },
);
