/** Which of an engine's containers are members of etcd, and why the others are not. Pure. */
import { isProxy, runsEtcd, whyNoMember } from "../../../../../cluster-file/runs-etcd.js";
import { fieldsOf } from "../../../observe/observe-sections.js";
import type { PassedOver } from "../container.js";
import { commandOf, nameOf, type Inspected } from "./inspected.js";

export const showsEtcd = (one: Inspected): boolean =>
  runsEtcd(one.Config.Image, commandOf(one), fieldsOf(one.Config.Env ?? [], "="));

const projectOf = ({ Config }: Inspected): string | undefined => Config.Labels?.["com.docker.compose.project"];

/** @param names a container with one of them counts, and so do those of its project with the same image and program */
export function chooseMembers(
  all: readonly Inspected[],
  names: readonly string[],
): { members: Inspected[]; passedOver: PassedOver[] } {
  const own = all.filter((one) => whyOfOthers(one) === undefined && !isProxy(commandOf(one)));
  const known = own.filter(showsEtcd).flatMap((one) => [nameOf(one), projectOf(one)]);
  const believed = own.filter((one) => names.includes(nameOf(one)) && !known.includes(nameOf(one)));
  const members = own.filter((one) => showsEtcd(one) || believed.some((named) => areAlike(one, named)));
  const passedOver = all
    .filter((one) => !members.includes(one))
    .map((one) => ({ name: nameOf(one), reason: whyOfOthers(one) ?? whyNoMember(one.Config.Image, commandOf(one)) }));
  return { members, passedOver };
}

const areAlike = (a: Inspected, b: Inspected): boolean =>
  projectOf(a) === projectOf(b) && a.Config.Image === b.Config.Image && commandOf(a)[0] === commandOf(b)[0];

/** These are not the engine's to repair. */
function whyOfOthers({ Config }: Inspected): string | undefined {
  const labels = Config.Labels ?? {};
  if ("io.kubernetes.pod.name" in labels) return "kubelet runs it";
  return labels["com.docker.compose.oneoff"] === "True" ? "`compose run` has made it" : undefined;
}
