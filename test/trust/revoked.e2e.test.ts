/** Certificates are revoked while clients write to the cluster. */
import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { afterEach, describe, expect, it } from "vitest";
import { issueClient } from "../../src/adapters/pki/issue-client.ts";
import { makeNextCa } from "../../src/adapters/pki/next-ca.ts";
import { revoke } from "../../src/adapters/pki/revoke.ts";
import { serialOf } from "../pki/inspect-pem.ts";
import { readRevocations } from "../../src/adapters/pki/revocation-record.ts";
import { verdictLine } from "../workload/verdict-line.ts";
import type { Spec } from "../../src/cluster-file/spec.ts";
import { httpStatus } from "../support/http-status.ts";
import { onVersion } from "../support/matrix.ts";
import { ownFiles, type Files } from "./handshakes.ts";
import { textsOf, writeTo } from "./load.ts";
import { TrustSite } from "./site.ts";

const day = 86_400_000;

const issued = async (spec: Spec, name: string, folder = name): Promise<Files> =>
  (await issueClient(spec, name, { out: join(dirname(spec.file), folder) })).files;

/** Whether each member accepts the client. A reset connection counts as refused. */
const answersTo = async (spec: Spec, files: Files): Promise<string[]> =>
  Promise.all(
    spec.members.map(async ({ client }) =>
      (await httpStatus(`${client.url}/health`, textsOf(files))) === 200 ? "yes" : "refused",
    ),
  );
const [yes, refused] = [Array(3).fill("yes"), Array(3).fill("refused")];

/** One patch version per minor version. */

describe.each(onVersion("3.6.16"))("three members of etcd %s", (version) => {
  let site: TrustSite;
  afterEach(() => site?.leave());

  it("refuse revoked certificates: the first needs a restart, later ones do not, and a change of the CA keeps them refused", async () => {
    site = await TrustSite.of(version);
    await site.up();
    const spec = await site.spec();
    const [first, second, third] = [
      await issued(spec, "first"),
      await issued(spec, "second"),
      await issued(spec, "third"),
    ];
    const load = await writeTo(spec);
    expect(await answersTo(spec, first)).toEqual(yes);

    await revoke(spec, "first", "key-compromise", []);
    const turnedOn = await load.during("change", () => site.up());
    expect(turnedOn.stages.flatMap(({ steps }) => steps).filter(({ kind }) => kind === "restart-member")).toHaveLength(
      3,
    );
    expect(await answersTo(spec, first)).toEqual(refused);
    expect([await answersTo(spec, second), await answersTo(spec, ownFiles(spec))]).toEqual([yes, yes]);
    expect((await site.plan()).stages).toEqual([]);

    const pids = site.pids();
    await revoke(spec, serialOf(readFileSync(second.cert, "utf8")), "unspecified", []);
    const secondRun = await load.during("change", () => site.up());
    expect(secondRun.stages.flatMap(({ steps }) => steps.map(({ kind }) => kind))).toEqual(Array(3).fill("put-list"));
    expect([await answersTo(spec, first), await answersTo(spec, second)]).toEqual([refused, refused]);
    expect(await answersTo(spec, third)).toEqual(yes);
    expect(site.pids()).toEqual(pids);

    // A revoked certificate of a member: the member gets new keys first, so that it stays connected.
    const server = join(spec.members[1]?.paths.certificates ?? "", spec.name, "live", "server.pem");
    const lost = serialOf(readFileSync(server, "utf8"));
    await revoke(spec, "m1", "key-compromise", [
      { name: "m1", serial: lost, ends: new Date(Date.now() + day).toISOString() },
    ]);
    const rekeyed = await load.during("change", () => site.up());
    expect(rekeyed.stages.flatMap(({ steps }) => steps.map(({ kind }) => kind))).toEqual([
      "install-trust",
      ...Array(3).fill("put-list"),
    ]);
    expect(serialOf(readFileSync(server, "utf8"))).not.toBe(lost);

    // The new CA signs the CRL, and revoked clients of the old CA stay refused.
    await makeNextCa(spec);
    const after = await issued(spec, "third", "third-2");
    await load.during("change", () => site.up({ dropOldCa: true }));
    expect((await site.plan()).stages).toEqual([]);
    expect(await site.plan()).toMatchObject({ problems: [] });
    for (const files of [first, second])
      expect(await answersTo(spec, { ...files, ca: ownFiles(spec).ca })).toEqual(refused);
    const { list } = readRevocations(join(spec.stateDir, "pki"));
    expect(list?.signer).toBe((await site.plan()).before.trusted);
    const late = await issued(spec, "fourth");
    expect(await answersTo(spec, late)).toEqual(yes);
    expect(await answersTo(spec, { ...after, ca: ownFiles(spec).ca }), "of the old CA").toEqual(refused);
    const before = site.pids();
    await revoke(spec, "fourth", "superseded", []);
    await site.up();
    expect(await answersTo(spec, late)).toEqual(refused);
    expect(site.pids()).toEqual(before);

    const verdict = await load.stop();
    console.log(`revocation on ${version}: ${verdictLine(verdict)}`);
    expect(verdict).toMatchObject({ failed: 0, lost: 0 });
  }, 600_000);
});

describe("a CRL", () => {
  let site: TrustSite;
  afterEach(() => site?.leave());

  it("exists from the start when `revocation` is set, and is replaced before it expires, without a restart", async () => {
    site = await TrustSite.of("3.5.30", "{ validity: { leaf: 3650d }, revocation: true }");
    await site.up();
    const spec = await site.spec();
    const client = await issued(spec, "client");
    const pids = site.pids();
    await revoke(spec, "client", "unspecified", []);
    await site.up();
    expect(await answersTo(spec, client)).toEqual(refused);
    const { list } = readRevocations(join(spec.stateDir, "pki"));
    const later = { now: () => Date.now() + 80 * day };
    const { openAuthority } = await import("../../src/adapters/pki/open-authority.ts");
    const plan = await site.up({}, {}, (world) => ({
      ...world,
      authority: openAuthority(spec, { clock: later }),
      clock: { ...world.clock, ...later },
    }));
    expect(plan.stages.flatMap(({ steps }) => steps.map(({ kind }) => kind))).toEqual(Array(3).fill("put-list"));
    expect(readRevocations(join(spec.stateDir, "pki")).list?.number).toBe((list?.number ?? 0) + 1);
    expect(await answersTo(spec, client)).toEqual(refused);
    expect(site.pids()).toEqual(pids);
  });
});
