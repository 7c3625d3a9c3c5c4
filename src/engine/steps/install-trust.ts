/**
 * Certificates are installed as sets, each in a folder, so that a member never reads half of one. etcd reads the leaf
 * certificates again at each handshake, and the CA only at its start.
 */
import { join } from "node:path";
import { withMember } from "../observe/facts.ts";
import { liveSet, questionFor } from "../observe/question.ts";
import { joinCas } from "../observe/trusted-cas.ts";
import type { HostAction, Owner } from "../../adapters/host/host.ts";
import type { MemberTrust, TrustFile } from "../../adapters/pki/authority.ts";
import { memberNamed } from "../../cluster-file/spec.ts";
import { putText } from "./put-text.ts";
import type { StepBase, StepContext, StepKind } from "./step.ts";
import { filesIn, trust } from "./needs.ts";

/** Install a member's certificates and keys in a new folder beside the old one, then switch the link `live` to it. */
export interface InstallTrust extends StepBase<"install-trust">, Owner {
  /** Folder that holds the sets of certificates and the link. */
  readonly path: string;
  readonly keysOn: "operator" | "host";
  readonly algorithm: string;
  /** Fingerprints of the CAs that the member is to trust; all that quorate trusts by default. */
  readonly cas?: readonly string[];
  readonly issuer?: "desired" | "former";
  readonly why: string;
  /** The member serves with these files, so a handshake follows, and a failure puts the earlier ones back. */
  readonly isLive?: true;
}

export const installTrust: StepKind<InstallTrust, MemberTrust | undefined> = {
  kind: "install-trust",
  risk: "none",
  actsOn: "host",
  needs: () => [trust, ...filesIn("certificates")],
  timeoutMs: 30_000,
  title: (step) => `install certificates (${step.why})`,
  // With a very short lifetime, a new certificate is due for renewal at once. That does not fail the step.
  effect(step, now) {
    const facts = now.members[step.member];
    const due = facts?.trust === "renewal-due" && facts.otherKeys !== true;
    return withMember(now, step.member, {
      trust: due ? "renewal-due" : "ok",
      superseded: undefined,
      otherKeys: undefined,
      ...(step.cas !== undefined && { trustedCas: joinCas(step.cas) }),
      ...(step.issuer !== undefined && { issuer: step.issuer }),
    });
  },
  prefetch: async (step, { world }) =>
    step.keysOn === "operator" ? world.authority.issue(step.member, step.cas, step.issuer) : undefined,
  run: (step, context, issued) =>
    issued === undefined ? makeKeysThere(step, context) : sendSet(step, context, issued),
};

const isKey = ({ name }: TrustFile): boolean => name.endsWith("-key.pem");

/** A supplied certificate is renewed with its key, which then need not pass sudo's log. */
async function filesToSend(
  step: InstallTrust,
  context: StepContext,
  trust: MemberTrust,
): Promise<readonly TrustFile[]> {
  const { spec, world, hostOf } = context;
  const observed = hostOf(step.member);
  if (observed?.reach !== "reachable" || observed.logsInput !== true) return trust.files;
  const pathOf = ({ name }: TrustFile): string => join(step.path, trust.generation, name);
  const question = questionFor(spec, memberNamed(spec, step.member), []);
  const seen = await world.host(step.member).observe({ ...question, digests: trust.files.filter(isKey).map(pathOf) });
  if (seen.reach === "unreachable") throw seen.error;
  return trust.files.filter((file) => seen.digests[pathOf(file)] !== file.sha256);
}

async function sendSet(step: InstallTrust, context: StepContext, trust: MemberTrust): Promise<void> {
  const { world } = context;
  const files = await filesToSend(step, context, trust);
  const own = { owner: step.owner, group: step.group };
  const folder = join(step.path, trust.generation);
  await world.host(step.member).act([
    { do: "make-directory", path: folder, mode: "0700", ...own },
    ...files.map((file): HostAction => ({
      do: "put-file",
      path: join(folder, file.name),
      mode: file.mode,
      ...own,
      sha256: file.sha256,
      bytes: file.bytes,
      ...(isKey(file) && { isSecret: true }),
    })),
    { do: "link", path: liveSet(step.path), target: folder },
  ]);
}

/** Make the keys on the host: only signing requests leave it, and only certificates come back. */
async function makeKeysThere(step: InstallTrust, { world }: StepContext): Promise<void> {
  const host = world.host(step.member);
  const own = { owner: step.owner, group: step.group };
  const staging = join(step.path, "next");
  const requests = { server: "", peer: "" };
  const makeKey = (use: "server" | "peer"): HostAction => ({
    do: "make-key",
    path: join(staging, `${use}-key.pem`),
    algorithm: step.algorithm,
    ...own,
    csr: (pem) => {
      requests[use] = pem;
    },
  });
  await host.act([
    { do: "remove", path: staging },
    { do: "make-directory", path: staging, mode: "0700", ...own },
    makeKey("server"),
    makeKey("peer"),
  ]);
  const signed = await world.authority.sign(step.member, requests, step.cas, step.issuer);
  const put = (name: string, text: string): HostAction =>
    putText({ path: join(staging, name), mode: "0644", ...own, text });
  const folder = join(step.path, signed.generation);
  await host.act([
    put("ca.pem", signed.ca),
    ...(signed.peerCa === undefined ? [] : [put("peer-ca.pem", signed.peerCa)]),
    put("server.pem", signed.server),
    put("peer.pem", signed.peer),
    { do: "move-aside", path: staging, to: folder },
    { do: "link", path: liveSet(step.path), target: folder },
  ]);
}
