/** What etcd logs when it ends, or waits at its start. */
import type { LineFacts, LogLine, LogPattern } from "../pattern.ts";
import { fatalPatterns } from "./fatal.ts";
import { fieldOf, groups, textOf, type Read } from "./reading.ts";
import { healthTexts, ifUnhealthyFor } from "./space.ts";
import { supervisorEndings } from "./supervisors.ts";

const ends: readonly LogPattern[] = [...supervisorEndings, ...fatalPatterns].map((one) => ({ ...one, isEnd: true }));

export const fatalKinds: readonly string[] = [...new Set(ends.map(({ kind }) => kind))];

const clusterIdTexts: readonly RegExp[] = [
  /\(got (?<theirs>[\da-f]+) want (?<ours>[\da-f]+)\)/,
  /(?:remote|peer)\[(?<peer>[\da-f]+)\]=(?<theirs>[\da-f]+), local=(?<ours>[\da-f]+)/,
];

function clusterIdsIn(line: LogLine): LineFacts | undefined {
  const fields = groups(...clusterIdTexts)(line)?.fields ?? {
    peer: fieldOf(line, "remote-peer-id") || fieldOf(line, "remote-peer-server-name"),
    theirs: fieldOf(line, "remote-peer-cluster-id"),
    ours: fieldOf(line, "local-member-cluster-id"),
  };
  return fields["theirs"] && fields["ours"] ? { fields, subject: fields["peer"] } : undefined;
}

const ifCorrupt: Read = (line) => (`${line.message} ${fieldOf(line, "alarm")}`.includes("CORRUPT") ? {} : undefined);

export const endingPatterns: readonly LogPattern[] = [
  ...ends,
  {
    kind: "database-locked",
    texts: ["db file is flocked by another process", "and holds the file lock"],
    label: "waits for its database",
    read: (line) => ({ fields: { path: fieldOf(line, "path") || (/"(.+)"/.exec(line.message)?.[1] ?? "") } }),
  },
  {
    kind: "publish-failed",
    texts: ["failed to publish local member", "publish error: "],
    label: "waits for a quorum",
    read: (line) => (/timed out|deadline exceeded|no leader|proposal dropped/.test(textOf(line)) ? {} : undefined),
  },
  { kind: "cluster-id-mismatch", texts: ["cluster ID mismatch"], label: "cluster ID mismatch", read: clusterIdsIn },
  {
    kind: "cluster-ids-cut",
    texts: ["cluster ID mismatch"],
    read: (line) => (line.message.includes("request ") && clusterIdsIn(line) === undefined ? {} : undefined),
  },
  {
    kind: "began-empty",
    texts: ["starting local member", "starting member "],
    label: "began without data",
    isGeneral: true,
    read: ({ message }) => (message.startsWith("starting ") ? {} : undefined),
  },
  {
    kind: "voters",
    texts: ["switched to configuration voters=("],
    read: groups(/voters=\((?<voters>[\d ]*)\)(?: learners=\((?<learners>[\d ]*)\))?/),
  },
  { kind: "corrupt-alarm", texts: ["alarm raised", "CORRUPT raised"], label: "alarm CORRUPT raised", read: ifCorrupt },
  { kind: "corrupt-alarm", texts: healthTexts, read: ifUnhealthyFor("CORRUPT") },
  { kind: "corrupt-alarm", texts: ["etcdserver: corrupt cluster"], isGeneral: true },
  {
    kind: "learner-refused",
    texts: ["too many learner members"],
    read: ({ level }) => (level === "error" ? {} : undefined),
  },
  { kind: "hash-differs", texts: ["same compact revision then hashes must match"], label: "found different hashes" },
  {
    kind: "peer-lacks-revision",
    texts: ["failed hash kv request", "cannot check the hash of peer"],
    read: (line) => {
      const peer = fieldOf(line, "remote-peer-endpoint") || /peer\((.*?)\)/.exec(line.message)?.[1];
      const isBehind = /future revision|peer is lagging behind/.test(textOf(line));
      return isBehind && peer !== undefined ? { subject: peer, fields: { peer } } : undefined;
    },
  },
  { kind: "hash-check-at-start", texts: ["initial corruption check"] },
  { kind: "corrupt-disarmed", texts: ["alarm disarmed"], label: "alarm CORRUPT disarmed", read: ifCorrupt },
];
