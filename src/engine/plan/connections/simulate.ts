/**
 * Follows a plan stage by stage, and finds the new connections that are possible after each. This state is kept beside
 * the facts, since a run waits until it observes every fact, and a certificate is only known once it is issued.
 */
import type { InstalledLeaves, UpcomingCertificates } from "../../../adapters/pki/authority.ts";
import type { LeafCertificate } from "../../../base/tls/certificate.ts";
import { clientSide, type Crl, type Side } from "../../../base/tls/side.ts";
import { everyone } from "../../../cluster-file/spec.ts";
import type { Facts } from "../../observe/facts.ts";
import { settingsInUnit, tlsStateOf, withMemberTls, type TlsState } from "../../observe/member-tls.ts";
import { newConnections, type NewConnection } from "../../observe/new-connections.ts";
import { casIn } from "../../observe/trusted-cas.ts";
import {
  effectOf,
  kindOf,
  replacesCertificates,
  startsProcess,
  type CertificateStep,
  type Step,
} from "../../steps/kinds.ts";
import type { HazardContext } from "../hazards.ts";
import type { Plan } from "../plan.ts";

/** What a survey adds to its observation for this simulation. */
export interface TlsOutlook extends UpcomingCertificates {
  /** By member and path: the CRLs that `etcd.settings` names. */
  readonly crls: Readonly<Record<string, Readonly<Record<string, Crl>>>>;
  /** When the oldest CA of the records became valid, in milliseconds since the epoch; absent when that is unknown. */
  readonly oldestCaFrom?: number | undefined;
}

export type TlsContext = HazardContext & { readonly outlook: TlsOutlook };

/** The cluster before the first stage, or after a stage. */
export interface Checkpoint {
  readonly facts: Facts;
  readonly state: TlsState;
  readonly connections: readonly NewConnection[];
  /** The members that the stage has started or restarted. */
  readonly started: readonly string[];
}

export function firstCheckpoint(context: TlsContext): Checkpoint {
  let state = tlsStateOf(context.spec, context.observation);
  for (const [name, crls] of Object.entries(context.outlook.crls)) state = withMemberTls(state, name, { crls });
  return checkpoint(context, context.facts, state, []);
}

/** @returns one checkpoint for each stage */
export function checkpointsOf(context: TlsContext, first: Checkpoint, { stages }: Plan): Checkpoint[] {
  let { facts, state } = first;
  return stages.map(({ steps }) => {
    for (const step of steps) {
      facts = effectOf(step, facts);
      state = stateAfter(step, state, facts, context);
    }
    const started = steps.filter(startsProcess).map(({ member }) => member);
    return checkpoint(context, facts, state, started);
  });
}

function checkpoint(context: TlsContext, facts: Facts, state: TlsState, started: readonly string[]): Checkpoint {
  const { spec, observation } = context;
  const clients = [ownSide(context, facts)];
  return { facts, state, started, connections: newConnections({ spec, facts, state, at: observation.at, clients }) };
}

/** A new cluster has no CA yet. */
const knownCas = (joined: string | undefined): string[] | undefined => (joined ? casIn(joined) : undefined);

function ownSide({ outlook: { client, isClientIssued } }: TlsContext, { signing, trusted }: Facts): Side {
  const certificate = client && isClientIssued ? { ...client, issuers: knownCas(signing) } : client;
  return clientSide("quorate", { certificate, trustedCas: knownCas(trusted) });
}

function stateAfter(step: Step, state: TlsState, facts: Facts, context: TlsContext): TlsState {
  const own = state.members[step.member] ?? {};
  if (replacesCertificates(step)) return withMemberTls(state, step.member, leavesAfter(step, own, facts, context));
  const member = everyone(context.spec).find(({ name }) => name === step.member);
  const written = kindOf(step).writes?.(step) ?? [];
  const unit = written.find(({ path }) => path === member?.paths.unit);
  const next = unit === undefined ? own.next : settingsInUnit(unit.text);
  return withMemberTls(state, step.member, { next, running: startsProcess(step) ? next : own.running });
}

function leavesAfter(
  step: CertificateStep,
  present: InstalledLeaves,
  { signing, trusted }: Facts,
  { outlook, observation }: TlsContext,
): InstalledLeaves {
  const { peerCas } = outlook;
  const isDesired = (ca: string): boolean => observation.trustAnchors?.desired.includes(ca) === true;
  const isBehindClients = step.issuer === "former" && casIn(signing).some(isDesired);
  const signers = isBehindClients ? casIn(trusted).filter((ca) => !isDesired(ca)) : knownCas(signing);
  const upcoming = outlook.members[step.member];
  const leaf = (use: "server" | "peer", issuers: readonly string[] | undefined): LeafCertificate | undefined => {
    if (upcoming === undefined) return undefined;
    if (step.kind === "renew-trust") return { ...upcoming.renewed[use], keyType: present[use]?.keyType, issuers };
    const installed = upcoming.installed[use];
    return installed && !upcoming.isSigned ? { ...installed, issuers } : installed;
  };
  return { server: leaf("server", signers), peer: leaf("peer", peerCas ?? signers), peerCas };
}
