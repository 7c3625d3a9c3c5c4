import { join } from "node:path";
import type { Owner } from "../../adapters/host/host.ts";
import { withMember } from "../observe/facts.ts";
import { liveSet } from "../observe/question.ts";
import { includesAll, joinCas } from "../observe/trusted-cas.ts";
import { putText } from "./put-text.ts";
import type { StepBase, StepKind } from "./step.ts";
import { filesIn, trust } from "./needs.ts";

/** Replace the member's file of trusted CAs. A process reads the file when it starts, so nothing changes until then. */
export interface TrustCas extends StepBase<"trust-cas">, Owner {
  /** Folder that holds the sets of certificates and the link. */
  readonly path: string;
  /** CAs by fingerprint, sorted. */
  readonly cas: readonly string[];
  readonly from: readonly string[];
}

export const trustCas: StepKind<TrustCas> = {
  kind: "trust-cas",
  risk: "access",
  sign: ({ cas, from }) => (includesAll(cas, from) ? "+" : includesAll(from, cas) ? "-" : "~"),
  actsOn: "host",
  needs: () => [trust, ...filesIn("certificates")],
  timeoutMs: 30_000,
  title: titleOf,
  effect: (step, now) => withMember(now, step.member, { trustedCas: joinCas(step.cas) }),
  async run(step, { world }) {
    const text = await world.authority.bundle(step.cas);
    await world
      .host(step.member)
      .act([putText({ ...step, path: join(liveSet(step.path), "ca.pem"), mode: "0644", text })]);
  },
};

/** The sign "-" stands before what is dropped. */
function titleOf({ cas, from }: TrustCas): string {
  const dropped = from.filter((ca) => !cas.includes(ca));
  return dropped.length > 0 && includesAll(from, cas)
    ? `stop trusting ${formatCas(dropped)} (keep ${formatCas(cas)})`
    : `trust ${formatCas(cas)} (until now: ${formatCas(from)})`;
}

const formatCas = (cas: readonly string[]): string =>
  `${cas.length === 1 ? "the CA" : "the CAs"} ${cas.length === 0 ? "that are unknown" : cas.join(" and ")}`;
