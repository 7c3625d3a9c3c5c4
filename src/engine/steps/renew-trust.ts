import { join } from "node:path";
import type { HostAction, Owner } from "../../adapters/host/host.ts";
import { withMember } from "../observe/facts.ts";
import { liveSet, questionFor, trustPaths } from "../observe/question.ts";
import { putText } from "./put-text.ts";
import { memberNamed } from "../../cluster-file/spec.ts";
import type { StepBase, StepContext, StepKind } from "./step.ts";
import { filesIn, trust } from "./needs.ts";

/**
 * Issue new certificates for the keys that the member has, and replace each file by a rename. etcd reads certificate
 * and key at each handshake (client/pkg/transport GetCertificate); they always match, since the key stays.
 */
export interface RenewTrust extends StepBase<"renew-trust">, Owner {
  /** Folder that holds the sets of certificates and the link. */
  readonly path: string;
  readonly issuer?: "desired" | "former" | undefined;
  readonly why: string;
  /** The member serves with these files, so a handshake follows, and a failure puts the earlier ones back. */
  readonly isLive?: true;
}

export const renewTrust: StepKind<RenewTrust> = {
  kind: "renew-trust",
  risk: "none",
  sign: () => "~",
  actsOn: "host",
  needs: () => [trust, ...filesIn("certificates")],
  timeoutMs: 30_000,
  title: (step) => `renew certificates in place (${step.why})`,
  effect: (step, now) =>
    withMember(now, step.member, { trust: "ok", ...(step.issuer !== undefined && { issuer: step.issuer }) }),
  async run(step, context) {
    const renewed = await context.world.authority.renew(step.member, await shownBy(step.member, context), step.issuer);
    const put = (name: string, text: string): HostAction =>
      putText({ ...step, path: join(liveSet(step.path), name), mode: "0644", text });
    await context.world.host(step.member).act([put("server.pem", renewed.server), put("peer.pem", renewed.peer)]);
  },
};

/** The certificates that are on the host now; they identify the member's keys. */
async function shownBy(name: string, { spec, world }: StepContext): Promise<{ server: string; peer: string }> {
  const member = memberNamed(spec, name);
  const observed = await world.host(name).observe(questionFor(spec, member, []));
  if (observed.reach === "unreachable") throw observed.error;
  const { server, peer } = trustPaths(spec, member).texts;
  return { server: observed.texts[server] ?? "", peer: observed.texts[peer] ?? "" };
}
