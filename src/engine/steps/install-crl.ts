import type { Owner } from "../../adapters/host/host.ts";
import { withMember } from "../observe/facts.ts";
import type { StepBase, StepKind } from "./step.ts";
import { filesIn, trust } from "./needs.ts";

/** Update the CRL in place. etcd reads it at each handshake, so nothing is restarted. */
export interface PutList extends StepBase<"put-list">, Owner {
  readonly path: string;
  /** desired: the CA that signed the CRL stays. former: that CA is to be dropped. */
  readonly signer: "desired" | "former";
  readonly why: string;
}

export const putList: StepKind<PutList, { readonly sha256: string; readonly bytes: Uint8Array }> = {
  kind: "put-list",
  risk: "access",
  sign: () => "~",
  actsOn: "host",
  needs: () => [trust, ...filesIn("certificates")],
  timeoutMs: 30_000,
  title: (step) => `update the CRL (${step.why})`,
  effect: (step, now) => withMember(now, step.member, { list: step.signer === "desired" ? "current" : "former" }),
  prefetch: (_step, { world }) => world.authority.revocations(),
  run: ({ member, path, owner, group }, { world }, { sha256, bytes }) =>
    world.host(member).act([{ do: "put-file", path, mode: "0644", owner, group, sha256, bytes: async () => bytes }]),
};
