/**
 * A change of the CA while clients continuously open TLS connections and write.
 * @module-tag promise/new-ca
 */
import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { afterEach, describe, expect, it } from "vitest";
import { startWorkload } from "../workload/clients/workload.ts";
import { issueClient } from "../../src/adapters/pki/issue-client.ts";
import { makeNextCa } from "../../src/adapters/pki/next-ca.ts";
import { verdictLine } from "../workload/verdict-line.ts";
import type { Spec } from "../../src/cluster-file/spec.ts";
import { onVersion } from "../support/matrix.ts";
import { connectTo, ownFiles, startHandshakes, type Files } from "./handshakes.ts";
import { TrustSite } from "./site.ts";

const textsOf = (files: Files): { ca: string; cert: string; key: string } => ({
  ca: readFileSync(files.ca, "utf8"),
  cert: readFileSync(files.cert, "utf8"),
  key: readFileSync(files.key, "utf8"),
});

/** Issues a certificate for the client `app` into a separate folder. */
const issued = async (spec: Spec, folder: string): Promise<Files> =>
  (await issueClient(spec, "app", { out: join(dirname(spec.file), folder) })).files;

/** The error of a connection to each member, or undefined, for a client with its own copies of the files. */
const connectToAll = async (spec: Spec, files: Files): Promise<(string | undefined)[]> =>
  Promise.all(spec.members.map(({ client }) => connectTo(client.url, files)));

describe.each(onVersion("3.5.30"))("three members of etcd %s change to another CA", (version) => {
  let site: TrustSite;
  afterEach(() => site?.leave());

  it("without a failed handshake or request, and wait until known clients have new certificates", async () => {
    site = await TrustSite.of(version);
    await site.up();
    const spec = await site.spec();
    const client = await issued(spec, "before");
    const old = ownFiles(spec);
    const [oldCa, configs] = [readFileSync(old.ca, "utf8"), (await site.plan()).before];
    expect(await makeNextCa(spec)).toBe(true);
    expect(await makeNextCa(spec)).toBe(false);

    const end = startHandshakes(spec, () => ownFiles(spec), 2);
    const load = await startWorkload({
      endpoints: () => spec.members.map(({ client: { url } }) => url),
      tls: async () => textsOf(ownFiles(spec)),
    });
    const first = await load.during("change", () => site.up());
    expect(first.problems.map(({ code }) => code)).toEqual(["E_CA_WAITS"]);
    expect(await connectToAll(spec, client)).toEqual([undefined, undefined, undefined]);

    const renewed = await issued(spec, "after");
    const second = await load.during("change", () => site.up());
    expect(second.problems).toEqual([]);
    const verdict = await load.stop();
    const { done, failures } = await end();
    console.log(`${version}: ${done} handshakes, ${failures.length} failed; ${verdictLine(verdict)}`);
    expect(failures).toEqual([]);
    expect(verdict).toMatchObject({ failed: 0, lost: 0 });

    expect((await site.plan()).stages).toEqual([]);
    expect(await connectToAll(spec, renewed)).toEqual([undefined, undefined, undefined]);
    const newCa = readFileSync(ownFiles(spec).ca, "utf8");
    expect(newCa).not.toContain(oldCa.trim());
    const after = (await site.plan()).before;
    for (const [name, { trustedCas, issuer, config }] of Object.entries(after.members)) {
      expect({ trustedCas, issuer }).toEqual({ trustedCas: after.trusted, issuer: "desired" });
      expect(config).toBe(`${configs.members[name]?.config}.${after.trusted}`);
    }
    // Members refuse certificates of the old CA, even when the client trusts the new one.
    const answers = await connectToAll(spec, { ...client, ca: ownFiles(spec).ca });
    expect(answers.every((answer) => answer !== undefined)).toBe(true);
  });
});
