/**
 * For any spec of members: every certificate covers its own member's addresses, and no peer certificate another's.
 * @module-tag slow
 */
import { X509Certificate } from "node:crypto";
import { isIP } from "node:net";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import type { MemberTrust } from "../../src/adapters/pki/authority.ts";
import { missingNames } from "../../src/adapters/pki/judge.ts";
import { openAuthority } from "../../src/adapters/pki/open-authority.ts";
import { peerProfile, serverProfile } from "../../src/adapters/pki/profile.ts";
import { endpoint, exampleMember, exampleSpec } from "./example-spec.ts";
import { testFolder } from "./test-folder.ts";

const label = fc.stringMatching(/^[a-z0-9]([a-z0-9-]{0,10}[a-z0-9])?$/);
const hostName = fc.tuple(label, fc.stringMatching(/^[a-z]{2,5}$/)).map((parts) => parts.join("."));
const address = fc.oneof(fc.ipV4(), fc.ipV6(), hostName);
const concrete = fc.oneof(fc.ipV4(), fc.ipV6());

const members = fc
  .uniqueArray(fc.record({ name: label, client: address, peer: address, bound: concrete }), {
    selector: (member) => member.name,
    minLength: 1,
    maxLength: 3,
  })
  .map((list) =>
    list.map(({ name, client, peer, bound }) =>
      exampleMember(name, client, { client: endpoint(client, 2379, [bound]), peer: endpoint(peer, 2380, [bound]) }),
    ),
  );

test("profiles: peer certificates have the peers' CN, and server certificates cover loopback", async () => {
  await fc.assert(
    fc.property(members, label, (list, cluster) => {
      const spec = exampleSpec("/srv/none", {}, { name: cluster, members: list });
      for (const member of list) {
        const [server, peer] = [serverProfile(spec, member), peerProfile(spec, member)];
        expect(peer.commonName).toBe(`${cluster}-peer`);
        expect(server.names).toEqual(expect.arrayContaining(["localhost", "127.0.0.1", "::1"]));
        expect(new Set(server.names).size).toBe(server.names.length);
      }
    }),
  );
});

async function certificates(
  trust: MemberTrust,
): Promise<{ server: X509Certificate; peer: X509Certificate; pair: Record<"ca" | "server" | "peer", string> }> {
  const text = async (name: string): Promise<string> =>
    Buffer.from(await trust.files.find((file) => file.name === name)!.bytes()).toString();
  const pair = { ca: await text("ca.pem"), server: await text("server.pem"), peer: await text("peer.pem") };
  return { server: new X509Certificate(pair.server), peer: new X509Certificate(pair.peer), pair };
}

test("issued certificates are valid for their own member and do not cover another member's addresses", async () => {
  await fc.assert(
    fc.property(members, async (list) => {
      const authority = openAuthority(exampleSpec(testFolder(), {}, { members: list }));
      for (const member of list) {
        const { server, peer, pair } = await certificates(await authority.issue(member.name));
        expect(authority.judge(member.name, pair, Date.now())).toMatchObject({ state: "ok", reasons: [] });
        expect(missingNames(server, [member.client.address, "127.0.0.1", "::1", "localhost"])).toEqual([]);
        expect(missingNames(peer, [member.peer.address, member.client.address])).toEqual([]);
        const own = new Set(peerProfile(exampleSpec("/srv/none", {}, { members: list }), member).names);
        const otherAddresses = list
          .map((other) => other.peer.address.toLowerCase())
          .filter((name) => !own.has(name) && isIP(name) === 4);
        expect(missingNames(peer, otherAddresses)).toEqual(otherAddresses);
      }
    }),
    { numRuns: 15 },
  );
}, 120_000);
