/** The listed clients, seen from the machine of a person who has no key of the CA. */
import { expect, test } from "vitest";
import type { Authority } from "../../../src/adapters/pki/authority.ts";
import { ClientsWorld } from "../../fake/clients/clients-world.ts";
import { only } from "../changes.ts";

async function planWith(state: ClientsWorld["unfit"]) {
  const world = await ClientsWorld.running(only("abc", { tls: true }), "{ kube-apiserver: { hosts: cp1 } }");
  [world.unfit, world.unfitUpTo] = [state, world.issued];
  const authority: Authority = world.operator.authority;
  const upcoming = authority.upcoming!.bind(authority);
  authority.upcoming = async (...given) => ({
    ...(await upcoming(...given)),
    canSign: { desired: false, former: false },
  });
  const own = { person: "ci", notAfter: "9999-01-01T00:00:00Z", isDue: false, hasCaKey: false, canRenew: false };
  authority.ownCertificate = () => own;
  return (await world.change()).plan;
}

const next = "run `quorate up` on a machine that has the CA's key";

test("a certificate that is only due is a warning", async () => {
  expect(await planWith("due")).toMatchObject({ stages: [], problems: [{ severity: "warn", next }] });
});

test.each(["expired", "revoked"] as const)("one that is %s refuses the plan", async (state) => {
  expect(await planWith(state)).toMatchObject({
    stages: [],
    problems: [{ code: "E_CA_KEY_ABSENT", severity: "refuse", next }],
  });
});
