/** Certificates are renewed while clients continuously open TLS connections. */
import { createPublicKey, X509Certificate } from "node:crypto";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterEach, describe, expect, it } from "vitest";
import { openAuthority } from "../../src/adapters/pki/open-authority.ts";
import type { Spec } from "../../src/cluster-file/spec.ts";
import { oneOf, onVersion } from "../support/matrix.ts";
import { ownFiles, startHandshakes } from "./handshakes.ts";
import { TrustSite } from "./site.ts";

const day = 86_400_000;
const keyPlaces = ["operator", "host"];

const serverOf = (spec: Spec, index: number): X509Certificate =>
  new X509Certificate(
    readFileSync(join(spec.members[index]?.paths.certificates ?? "", spec.name, "live", "server.pem"), "utf8"),
  );

const publicKeyOf = (certificate: X509Certificate): string =>
  certificate.publicKey.export({ type: "spki", format: "pem" });

describe.each(onVersion("3.7.3"))("three members of etcd %s", (version) => {
  let site: TrustSite;
  afterEach(() => site?.leave());

  it.each(oneOf("host", keyPlaces))("renew their certificates in place, with keys on the %s", async (keys) => {
    site = await TrustSite.of(version, `{ validity: { leaf: 365d }, keys: ${keys} }`);
    // Issue certificates with the time of 250 days ago: less than a third of their 365 days is left.
    const then = { now: () => Date.now() - 250 * day };
    const spec = await site.spec();
    const authority = openAuthority(spec, { clock: then });
    // This creates the CA with the same time.
    await authority.client();
    await site.up({}, {}, (world) => ({
      ...world,
      authority,
      clock: { ...world.clock, ...then },
    }));
    const [pids, before] = [site.pids(), serverOf(spec, 0)];
    const leaders = await leadersOf(site);
    const plan = await site.plan();
    expect(plan.stages.flatMap(({ steps }) => steps.map(({ kind }) => kind))).toEqual(Array(3).fill("renew-trust"));
    const end = startHandshakes(spec, () => ownFiles(spec));
    await site.up();
    for (let round = 0; round < 3; round += 1) {
      await new Promise((resolve) => setTimeout(resolve, 1_000)); // certificates have their times in whole seconds
      const again = { members: spec.members.map(({ name }) => name), before: Date.now() };
      expect((await site.up({ goal: "renewed" }, { renew: again })).stages).not.toEqual([]);
    }
    await new Promise((resolve) => setTimeout(resolve, 500));
    const { done, failures } = await end();
    console.log(`${version}, keys on the ${keys}: ${done} handshakes, ${failures.length} failed`);
    expect(failures).toEqual([]);
    expect(done).toBeGreaterThan(100);
    const after = serverOf(spec, 0);
    expect(after.serialNumber).not.toBe(before.serialNumber);
    expect(publicKeyOf(after)).toBe(publicKeyOf(before));
    expect(site.pids()).toEqual(pids);
    expect(await leadersOf(site)).toEqual(leaders);
    expect((await site.plan()).stages).toEqual([]);
  });

  it.each(keyPlaces)("get keys of a changed algorithm at a renewal, made on the %s", async (keys) => {
    site = await TrustSite.of(version, `{ keys: ${keys} }`);
    await site.up();
    const spec = await site.spec();
    const pids = site.pids();
    const renew = async (): Promise<string[]> => {
      await new Promise((resolve) => setTimeout(resolve, 1_000)); // certificates have their times in whole seconds
      const members = spec.members.map(({ name }) => name);
      await site.up({ goal: "renewed" }, { renew: { members, before: Date.now() } });
      return members.map((_, index) => publicKeyOf(serverOf(spec, index)));
    };
    const notices = async (): Promise<unknown[]> =>
      (await site.plan()).problems.filter(({ code }) => code === "E_KEY_ALGORITHM");

    site.write(`{ keys: ${keys}, algorithm: rsa-2048 }`);
    expect((await site.plan()).stages).toEqual([]);
    expect(await notices()).toMatchObject([{ severity: "warn", limits: true }]);
    const renewed = await renew();
    expect(renewed.map((pem) => createPublicKey(pem).asymmetricKeyType)).toEqual(["rsa", "rsa", "rsa"]);
    expect(await notices()).toEqual([]);
    expect((await site.plan()).stages).toEqual([]);

    site.write(`{ keys: ${keys} }`);
    expect(await notices()).toEqual([]);
    expect(await renew()).toEqual(renewed);
    expect(site.pids()).toEqual(pids);
    expect(await leadersOf(site)).toHaveLength(3);
  });
});

/** The leader and the raft term that each member reports. */
const leadersOf = (site: TrustSite): Promise<unknown[]> =>
  site.inWorld(async (spec, world) =>
    Promise.all(
      spec.members.map(async ({ client }) => {
        const { leaderId, raftTerm } = await world.cluster.member(client.url).status(5_000);
        return { leaderId, raftTerm };
      }),
    ),
  );
