import { byHand, command, onlyIf } from "../../../../base/errors/advice.ts";
import type { Remedy } from "../../../../base/errors/remedy.ts";
import { votersIn } from "../../members/list-in-evidence.ts";
import { installedOf } from "../of-observed.ts";
import { restoresForNewList, withNewMemberList } from "../setup/new-member-list.ts";
import { idleHostOf, startAgain } from "./cleared.ts";
import type { Ended, Ending, Reason } from "./ending.ts";
import { foundersOf, othersOf } from "./others.ts";
import { platformOf } from "../../site-of.ts";

const forGood = "its address has changed for good";

export const addressNotLocal: Ending = {
  id: "address-not-local",
  texts: ["bind: cannot assign requested address"],
  cause: "etcd is to listen at an address that its host does not have, as after the host has got a new one",
  remedy: "give the host its address back, or change the address in the member list, the flags and the certificates",
  explain(ended) {
    const { evidence, member, event, start } = ended;
    const { name, settings = {} } = member;
    const address = event?.fields["address"] ?? "an address";
    if (idleHostOf(evidence, member) && installedOf(member)?.addresses.includes(address)) return isBack(ended, address);
    const isNamed = !Object.values(settings).some((value) => value.includes(address));
    const hasTls = Object.keys(settings).some((flag) => flag.endsWith("cert-file"));
    const voters = votersIn(evidence) ?? foundersOf(member).length;
    const update: Remedy = { kind: "set-peer-urls", member: name, ...(voters === 1 && { isAlone: true }) };
    const moved: Remedy[] = [
      ...(hasTls ? [{ kind: "add-certificate-address", member: name } as const] : []),
      { kind: "change-settings", members: [name], change: `replace ${address} by the new address in every URL` },
    ];
    const isOwnFile = evidence.access.kind === "cluster-file" && platformOf(evidence).keeps === undefined;
    const others = voters === 1 || isOwnFile ? "none" : othersOf(evidence, member);
    const mayLackQuorum = others === "unknown" || others === "no-quorum";
    const change = isOwnFile ? [byHand`write the new address of ${name} in the cluster file`] : moved;
    return {
      clause: `its host does not have the address ${address}`,
      what: `${name} is to listen at ${address}, which its host does not have`,
      isOfPresent: !isNamed && idleHostOf(evidence, member) !== undefined && installedOf(member) !== undefined,
      test: "ip address lists those of the host; a container has others than its host",
      remedies: [
        ...(isNamed
          ? [onlyIf("its URL has a name, such as localhost", byHand`make that name resolve to an address of the host`)]
          : []),
        onlyIf(
          "the host can have that address again",
          byHand`assign the address to the host again; ${command("ip", "address")} there shows its present addresses`,
        ),
        ...(others === "quorum" ? [onlyIf(forGood, update)] : []),
        ...(others === "unknown" ? [onlyIf(`${forGood} and the others have a quorum`, update)] : []),
        ...change.map((remedy) => onlyIf(forGood, remedy)),
        start,
        ...(voters === 1 && !isOwnFile ? [onlyIf(forGood, update)] : []),
        ...(mayLackQuorum ? withoutQuorum(ended) : []),
      ],
      prevent: "give the hosts fixed addresses, and in a container listen at 0.0.0.0",
      restoreIsUseless: mayLackQuorum && restoresForNewList(evidence) ? undefined : true,
    };
  },
};

const withoutQuorum = ({ evidence }: Ended): Remedy[] =>
  [byHand`make the same changes for each member that has a new address`, ...withNewMemberList(evidence, undefined)].map(
    (remedy) => onlyIf(`${forGood} and the others have no quorum`, remedy),
  );

const isBack = ({ member: { name }, start }: Ended, address: string): Reason => ({
  clause: `its host did not have the address ${address}, and has it now`,
  what: `the host of ${name} did not have the address ${address} at its last start`,
  certainty: "likely",
  isOfPresent: true,
  signs: [`host of ${name}: it has ${address} now`],
  remedies: startAgain(start, byHand`see with ${command("ip", "address")} there whether the address is usable`),
  prevent: "start etcd only when the network is up",
  restoreIsUseless: true,
});
