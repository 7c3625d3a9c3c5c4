import { ifEtcdFails } from "../../adapters/etcd/cluster.ts";
import { markerPath, type Owner } from "../../adapters/host/host.ts";
import { memberNamed } from "../../cluster-file/spec.ts";
import { evidenceOf } from "../../data/lineage/collect.ts";
import { storedHistory, type StoredHistory } from "../../data/lineage/identity.ts";
import { withDrift } from "../observe/drift.ts";
import { withMember } from "../observe/facts.ts";
import { mountsOf } from "../observe/marked-disks.ts";
import { acceptedOf, anyProcess, markerText, readMarker, type MemberMarker } from "../observe/member-marker.ts";
import { questionFor } from "../observe/question.ts";
import { putText } from "./put-text.ts";
import type { World } from "../../world/world.ts";
import type { StepBase, StepContext, StepKind } from "./step.ts";

/**
 * Write the member marker: a file outside the data folder that records that this member has had data. If the disk is
 * empty one day, the member is not mistaken for one that never started.
 */
export interface MarkMember
  extends StepBase<"mark-member">, Owner, Omit<MemberMarker, "member" | "history" | "walMount" | "outdated"> {
  readonly state: string;
  /** A static pod is adopted, which need not serve. */
  readonly asItIs?: true | undefined;
}

export const markMember: StepKind<MarkMember> = {
  kind: "mark-member",
  risk: "none",
  actsOn: "host",
  guardedBy: ["client"],
  timeoutMs: 60_000,
  title: ({ adopted, asItIs }) =>
    (adopted ?? asItIs) === undefined
      ? "record that the member has joined"
      : "record that the member is adopted, without any change to it",
  guard(step, now) {
    const mayBeDown = step.asItIs === true || step.adopted?.process === anyProcess;
    if (now.members[step.member]?.serving === "yes" || mayBeDown) return undefined;
    return { code: "E_NOT_SERVING", message: `${step.member} does not serve yet` };
  },
  effect({ member, clusterId, adopted }, now) {
    const { process, drift } = now.members[member] ?? {};
    const isDown = adopted?.process === anyProcess && process !== "up";
    const accepted =
      adopted && withDrift({ config: isDown ? "" : adopted.config, adopted: acceptedOf(adopted) }, drift);
    return {
      ...withMember(now, member, {
        marker: "yes",
        markedElsewhere: undefined,
        ...accepted,
        ...(adopted && { occupied: undefined }),
      }),
      formed: clusterId,
    };
  },
  async run(step, context) {
    const { spec, world, hostOf } = context;
    const { member, clusterId, mount } = step;
    const host = hostOf(member);
    const earlier = host?.reach === "reachable" ? readMarker(host.marker) : undefined;
    const adopted = step.adopted ?? earlier?.adopted;
    const history = spec.members.length === 1 ? await historyOf(member, context) : undefined;
    const { walMount } = mountsOf(memberNamed(spec, member), host);
    const text = markerText({ member, clusterId, mount, walMount, outdated: earlier?.outdated, adopted, history });
    const noted = world.host(step.member).act([putText({ ...step, path: markerPath(step.state), mode: "0644", text })]);
    await Promise.all([noted, record(world, clusterId)]);
  },
};

const deadline = 5_000;

/** The host is observed anew, since the run may have seen it last before etcd made its directory. */
async function historyOf(name: string, { spec, world, urlOf }: StepContext): Promise<StoredHistory | undefined> {
  const member = world.cluster.member(urlOf(name));
  const status = await member.status(deadline).catch(ifEtcdFails(undefined));
  if (status === undefined) return undefined;
  const [evidence, host] = await Promise.all([
    evidenceOf(member, deadline),
    world.host(name).observe(questionFor(spec, memberNamed(spec, name), [])),
  ]);
  return { ...storedHistory(status, evidence), madeAt: host.reach === "reachable" ? host.dataMadeAt : undefined };
}

/** Record the cluster ID on this machine too. Either this record or a marker is enough to recognize the cluster. */
async function record({ ledger, clock }: World, clusterId: string): Promise<void> {
  if ((await ledger.formed())?.clusterId !== clusterId)
    await ledger.recordFormed({ clusterId, at: new Date(clock.now()).toISOString() });
}
