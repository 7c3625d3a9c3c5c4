/** The rare observation, by the code of `quorate plan`, `certs` and `advise`. */
import type { Spec } from "../../cluster-file/spec.ts";
import type { Advice } from "../../engine/diagnosis/advice/advice.ts";
import type { SeenMembers } from "../../engine/observe/identify-members.ts";
import type { Plan } from "../../engine/plan/plan.ts";
import type { ConnectionWorld, World } from "../../world/world.ts";
import { adviceOf, adviceOnMembers } from "../advise/collect-advice.ts";
import { otherRoot, type CertificateRow } from "../certs/certificate-rows.ts";
import { collectCertificates } from "../certs/collect-certificates.ts";
import { connectionCertificates } from "../connect/connection-certificates.ts";
import { latestApplied, takenBackBy, type FileSite } from "../run/applied/compare-file.ts";
import { withFileChecked } from "../run/applied/guard-plan.ts";
import { observeHosts, type Hosts } from "../run/survey/observe-hosts.ts";
import type { Survey } from "../run/survey/survey-values.ts";
import { planOf, survey } from "../run/survey/survey.ts";

/** A part is undefined when it could not be read. */
export interface ObservedHosts {
  readonly hosts: Hosts;
  readonly surveyed: Survey | undefined;
  readonly plan: Plan | undefined;
  readonly certificates: readonly CertificateRow[] | undefined;
  readonly advice: readonly Advice[] | undefined;
  /** The errors of those parts, the earliest first. */
  readonly failures: readonly unknown[];
}

/** Another machine may have renewed its own certificate, and warns of its end itself. */
const isWatched = ({ use }: CertificateRow): boolean => use !== otherRoot;

export interface WatchedFile extends Pick<FileSite, "env"> {
  readonly text: string;
}

/** The plan of `up`, which refuses an older cluster file. Unlike `plan`, this writes no record. */
async function checkedPlan(surveyed: Survey, world: World, { text, env }: WatchedFile): Promise<Plan> {
  const applied = await latestApplied(world);
  const takenBack = applied === undefined ? [] : await takenBackBy(text, applied, { spec: surveyed.spec, world, env });
  return withFileChecked(surveyed, planOf(surveyed), { takenBack });
}

export async function observeAll(spec: Spec, world: World, file: WatchedFile): Promise<ObservedHosts> {
  const failures: unknown[] = [];
  const unknown = (cause: unknown): undefined => void failures.push(cause);
  const [surveyed, certificates, advice] = await Promise.all([
    survey(spec, world).catch(unknown),
    spec.tls === undefined ? [] : collectCertificates(spec, world).then(({ rows }) => rows.filter(isWatched), unknown),
    // Advice about backups comes from the reading of the vaults, so that the two never disagree.
    adviceOf({ ...spec, backup: undefined }, world).catch(unknown),
  ]);
  const hosts = surveyed?.observation.hosts ?? (await observeHosts(spec, world));
  const plan = surveyed && (await checkedPlan(surveyed, world, file).catch(unknown));
  return { hosts, surveyed, plan, certificates, advice, failures };
}

/** The nodes of a control plane are read more often than the rest, since they show what etcd's answers do not. */
export const observeNodes = async (spec: Spec, world: World): Promise<Pick<ObservedHosts, "hosts">> => ({
  hosts: await observeHosts(spec, world),
});

export interface ObservedEndpoints {
  readonly certificates: Awaited<ReturnType<typeof connectionCertificates>>;
  readonly advice: readonly Advice[];
}

/** For a cluster that has only endpoints. There is no plan, and nothing is known of hosts. */
export async function observeEndpoints(seen: SeenMembers, world: ConnectionWorld): Promise<ObservedEndpoints> {
  const certificates = await connectionCertificates(seen, world);
  return { certificates, advice: await adviceOnMembers(seen, certificates, world) };
}
