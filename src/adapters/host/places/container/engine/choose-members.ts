/** Which of an engine's containers are members of etcd, and why the others are not. Pure. */
import { isProxy, runsEtcd, whyNoMember } from "../../../../../cluster-file/runs-etcd.ts";
import { fieldsOf } from "../../../observe/observe-sections.ts";
import type { PassedOver } from "../container.ts";
import { commandOf, type Inspected } from "./inspected.ts";
import { containersOf, groupOf, lastingNameIn } from "./tasks.ts";

export const showsEtcd = (one: Inspected): boolean =>
  runsEtcd(one.Config.Image, commandOf(one), fieldsOf(one.Config.Env ?? [], "="));

/** @param names a container with one of them counts, and so do those of its project with the same image and program */
export function chooseMembers(
  containers: readonly Inspected[],
  names: readonly string[],
): { members: Inspected[]; passedOver: PassedOver[] } {
  const all = containers.filter((one) => containersOf(lastingNameIn(one), containers)[0] === one);
  const own = all.filter((one) => whyOfOthers(one) === undefined && !isProxy(commandOf(one)));
  const known = own.filter(showsEtcd).flatMap((one) => [lastingNameIn(one), groupOf(one)]);
  const believed = own.filter((one) => names.includes(lastingNameIn(one)) && !known.includes(lastingNameIn(one)));
  const members = own.filter((one) => showsEtcd(one) || believed.some((named) => areAlike(one, named)));
  const passedOver = all
    .filter((one) => !members.includes(one))
    .map((one) => ({
      name: lastingNameIn(one),
      reason: whyOfOthers(one) ?? whyNoMember(one.Config.Image, commandOf(one)),
    }));
  return { members, passedOver };
}

const areAlike = (a: Inspected, b: Inspected): boolean =>
  groupOf(a) === groupOf(b) && a.Config.Image === b.Config.Image && commandOf(a)[0] === commandOf(b)[0];

/** These are not the engine's to repair. */
function whyOfOthers({ Config }: Inspected): string | undefined {
  const labels = Config.Labels ?? {};
  if ("io.kubernetes.pod.name" in labels) return "kubelet runs it";
  return labels["com.docker.compose.oneoff"] === "True" ? "`compose run` has made it" : undefined;
}
