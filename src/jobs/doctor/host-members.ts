/** What the hosts have shown, as evidence of their members. */
import type { MemberEvidence } from "../../engine/diagnosis/evidence/cluster-evidence.ts";
import { digestLines } from "../../engine/diagnosis/evidence/log/digest/digest-lines.ts";
import type { Collected } from "../../engine/diagnosis/evidence/merge.ts";
import type { ExaminedHost } from "./hosts/host-subject.ts";

export const collectedOnHosts = (hosts: readonly ExaminedHost[], now: number): Collected => ({
  members: hosts.map((host) => memberOn(host, now)),
  sources: hosts.flatMap(({ sources }) => sources),
});

function memberOn(
  { logLines, sources: _sources, trial: _trial, ...examined }: ExaminedHost,
  now: number,
): MemberEvidence {
  if (logLines === undefined) return examined;
  const { id, clusterId, version, settings, log } = digestLines(logLines, { isLive: true, now });
  const known = examined.hasAllSettings === true ? examined.settings : { ...settings, ...examined.settings };
  return {
    ...examined,
    id: examined.id ?? id,
    clusterId: examined.clusterId ?? clusterId,
    version: examined.version ?? version,
    settings: known,
    log,
  };
}
