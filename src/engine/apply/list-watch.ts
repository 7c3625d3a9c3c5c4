/** Notices when a start script or an operator changes the member list during a repair. */
import type { ListedMember } from "../../adapters/etcd/cluster.ts";
import { adviceWord } from "../../base/errors/advice.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { updateSpoilsLearner } from "../../base/versions/learner-update.ts";
import type { Spec } from "../../cluster-file/spec.ts";
import { servingIn, type Observation } from "../observe/observation.ts";
import type { Step } from "../steps/kinds.ts";

export class ListWatch {
  /** The list of a follower may be outdated, so only members that have led in this cluster count. */
  readonly #leaders = new Set<string>();
  readonly #ids = new Set<string>();
  /** The run has asked for a new entry at each of these peer URLs, and has not seen it yet. */
  readonly #awaited = new Map<string, Pick<ListedMember, "isLearner">>();
  /** By peer URL: the members that the run has added as learners, and not yet promoted. */
  readonly #learners = new Map<string, string>();
  /** The plan has warned that the member's own script may replace the run's entry at these URLs. It may do so once. */
  readonly #replaceable = new Set<string>();
  #error: QuorateError | undefined;
  private readonly clusterId: string;
  private readonly scripts: Spec["startScripts"];

  /** @param clusterId that of the cluster at the end of the run */
  constructor(clusterId: string, scripts: Spec["startScripts"]) {
    this.clusterId = clusterId;
    this.scripts = scripts;
  }

  /** To be called before the step runs. */
  expect(step: Step): void {
    if (step.kind === "remove-others") this.#leaders.clear();
    if (step.kind === "promote-member") this.#learners.delete(step.peerUrl);
    if (step.kind !== "add-member") return;
    this.#awaited.set(step.peerUrl, { isLearner: step.asVoter !== true });
    const script = this.scripts?.[step.member];
    if (script?.changes.includes("member add") === true && script.updatesMember === "no")
      this.#replaceable.add(step.peerUrl);
    else if (step.asVoter !== true) this.#learners.set(step.peerUrl, step.member);
  }

  see(etcd: Observation["etcd"]): void {
    for (const { status, listing } of servingIn(etcd)) {
      if (listing === undefined || status.clusterId !== this.clusterId) continue;
      const isFirst = this.#leaders.size === 0;
      if (status.leaderId === status.memberId && (isFirst || this.#ids.has(status.memberId)))
        this.#leaders.add(status.memberId);
      if (!this.#leaders.has(status.memberId)) continue;
      for (const entry of listing.members) {
        const isAwaited = !this.#ids.has(entry.id) && entry.peerUrls.some((url) => this.#admit(entry, url));
        if (isFirst || isAwaited) this.#ids.add(entry.id);
        this.#error ??= this.#ids.has(entry.id) ? this.#spoiled(entry, status.version) : foreign(entry);
      }
    }
  }

  /** @throws QuorateError E_LIST_CHANGED */
  demandUnchanged(): void {
    if (this.#error !== undefined) throw this.#error;
  }

  /** Uses up what allows a new entry. One in another role than the run has asked for is the replacement already. */
  #admit({ isLearner }: ListedMember, url: string): boolean {
    const isOwn = this.#awaited.get(url)?.isLearner === isLearner;
    const isReplacement = !isOwn && this.#replaceable.delete(url);
    return this.#awaited.delete(url) || isReplacement;
  }

  #spoiled({ id, isLearner, peerUrls: [url = ""] }: ListedMember, version: string): QuorateError | undefined {
    const member = this.#awaited.has(url) ? undefined : this.#learners.get(url);
    if (member === undefined || isLearner || !updateSpoilsLearner(version)) return undefined;
    if (this.scripts?.[member]?.promotesMember !== false) return undefined;
    const message = `${member} is listed as a voter, although this run has not promoted it: after a \`member update\` by its start script, etcd ${version} lists a learner so, and gives it no vote`;
    return new QuorateError("E_LIST_CHANGED", message, {
      where: member,
      next: `run \`etcdctl member remove ${adviceWord(id)}\`, empty the member's volume, and let its start script add the member again; etcd 3.5.31 and 3.6.12 do not have this fault`,
    });
  }
}

function foreign({ id, isLearner, peerUrls }: ListedMember): QuorateError {
  const entry = `${isLearner ? "learner" : "voter"} ${id} at ${peerUrls.join(", ")}`;
  return new QuorateError("E_LIST_CHANGED", `the member list has gained the ${entry}, which this run has not added`);
}
