/** The value of --initial-cluster with which a member can join. */
import type { Remedy } from "../../../../base/errors/remedy.ts";
import type { Ended } from "./ending.ts";
import { initialMembers } from "../../../../cluster-file/flags/initial-cluster.ts";

/** Its error has the member list, in which a member that has never started has no name. */
export function listedSetting({ member, event }: Ended): Remedy | undefined {
  const listed = event?.fields["listed"] ?? "";
  const entries = initialMembers(listed).flatMap(({ name, peerUrls }) =>
    peerUrls.map((url) => `${name || member.name}=${url}`),
  );
  const own = member.settings?.["initial-advertise-peer-urls"]?.split(",");
  const named = entries.filter((entry) => entry.startsWith(`${member.name}=`));
  // The plain text of 3.4 does not have its peer URLs.
  const isOwn =
    own === undefined
      ? named.length === 1 && member.settings?.["name"] === member.name
      : named.join() === own.map((url) => `${member.name}=${url}`).join();
  if (listed === "" || listed.endsWith("…") || !isOwn || /\s/.test(member.name)) return undefined;
  return { kind: "set-flags", members: [member.name], flags: { "initial-cluster": entries.join() } };
}

export const listedSigns = ({ event }: Ended): string[] => {
  const listed = event?.fields["listed"] ?? "";
  return listed === "" ? [] : [`the cluster lists ${listed.replaceAll(/(^|,)=/g, "$1").replaceAll(",", ", ")}`];
};
