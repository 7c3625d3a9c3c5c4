/** What a check has not seen, and the access that would show it. Without all of it, no upgrade is called ready. */
import { byHand, namesText, quorate } from "../../base/errors/advice.ts";
import { newestKnownLine } from "../../base/versions/known-versions.ts";
import { isExactVersion, minorsApart } from "../../base/versions/versions.ts";
import { userFlags } from "../diagnosis/evidence/access.ts";
import type { Draft, Lack, SeenMember, SeenUpgrade } from "./check.ts";

const atItsPlace = [
  byHand`name the members' hosts with --ssh, their pods with --kube or their containers with --container, or run this on a member's host`,
];

type Unseen = Pick<Draft, "id" | "what" | "remedies">;

export function unseenFindings(seen: SeenUpgrade): Draft[] {
  const byText = new Map<string, Draft>();
  for (const member of seen.members)
    for (const unseen of ofMember(member, seen)) {
      const members = [...(byText.get(unseen.what)?.members ?? []), member.name];
      byText.set(unseen.what, { ...unseen, kind: "unseen", members });
    }
  return [...ofCluster(seen).map((unseen): Draft => ({ ...unseen, kind: "unseen", members: [] })), ...byText.values()];
}

function ofCluster({ listed, silence, here, program, asked, to }: SeenUpgrade): Unseen[] {
  const all: Unseen[] = [];
  if (listed === undefined && silence !== undefined) {
    const remedies = [
      byHand`if it needs credentials, give them with ${userFlags(here)}; otherwise see ${quorate("doctor")}`,
    ];
    all.push({ id: "cluster", what: `the running cluster: ${silence}`, remedies });
  } else if (listed === undefined)
    all.push({
      id: "cluster",
      what: "the running cluster, with its members, patches and clients",
      remedies: atItsPlace,
    });
  if (minorsApart(newestKnownLine, to) > 0) {
    const what = `the rules of etcd ${asked}, which is newer than this quorate`;
    all.push({ id: "rules", what, remedies: [byHand`use a newer quorate`] });
  }
  if ("why" in program) all.push({ id: "trial", ...lacking(`whether etcd ${asked} starts`, program) });
  else if (isExactVersion(asked) && program.version !== asked) {
    const what = `whether etcd ${asked} itself starts: ${program.version} was tried in its place`;
    all.push({ id: "trial", what, remedies: [byHand`put a directory with etcd ${asked} and its etcdutl on PATH`] });
  }
  return all;
}

const lacking = (what: string, { why, remedies }: Lack): Omit<Unseen, "id"> => ({ what: `${what}: ${why}`, remedies });

function ofMember(member: SeenMember, { listed }: SeenUpgrade): Unseen[] {
  const { silence, live, settings, database, log, unread, trial } = member;
  const all: Unseen[] = [];
  if (listed !== undefined && live === undefined) {
    const what = `whether it serves, and its clients: ${silence ?? "no endpoint leads to it"}`;
    all.push({ id: "status", what, remedies: [byHand`see ${quorate("doctor")}, or name an endpoint of it`] });
  }
  const parts: string[] = [];
  if (database === undefined) parts.push("the database");
  if (log === undefined) parts.push("the WAL", "the v2 store");
  if (parts.length > 0 && unread !== undefined)
    all.push({ id: "data", ...lacking(namesText(parts.splice(0)), unread) });
  if (settings?.isComplete !== true) parts.push(settings === undefined ? "the settings" : "some of the settings");
  if (parts.length > 0) all.push({ id: "place", what: namesText(parts), remedies: atItsPlace });
  if (settings?.hasNewerFile === true) {
    const what = "whether etcd can read its configuration file, which was changed after its start";
    all.push({ id: "configuration", what, remedies: [{ kind: "restart", members: [member.name] }] });
  }
  if (trial?.kind === "left-out") {
    const remedies = [byHand`upgrade one member first, and watch it start`];
    all.push({ id: "trial", what: `the start of the new version: ${trial.reason}`, remedies });
  }
  return all;
}
