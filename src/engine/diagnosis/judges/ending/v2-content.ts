import { byHand, command, withBlank } from "../../../../base/errors/advice.ts";
import type { Ending } from "./ending.ts";
import type { Command } from "../../../../base/errors/remedy.ts";
import { known, line } from "../../../../platforms/words.ts";
import type { MemberEvidence } from "../../evidence/cluster-evidence.ts";
import { dataDirOf } from "../../site-of.ts";

const listV2Keys: Command = withBlank(command("env", "ETCDCTL_API=2", "etcdctl", "--endpoints", "URL", "ls", "-r"));

const exportV2Keys: Command = withBlank(command("curl", "-fsS", "-o", "v2-keys.json", "URL/v2/keys/?recursive=true"));

const checkOf = (member: MemberEvidence): Command =>
  line("etcdutl", "check", "v2store", "--data-dir", known(dataDirOf(member), "DATA_DIR"));

export const v2Content: Ending = {
  id: "v2-content",
  texts: ["illegal v2store content", "detected disallowed v2 WAL"],
  cause: "the data has keys or requests of the v2 API, on which etcd 3.6 does not start",
  remedy: "go back to etcd 3.5, copy the data directory, export the v2 keys, and delete them while 3.5 runs",
  liesIn: "data",
  inFiles: ({ data, version, log }) => {
    // Older versions have nothing against them, and a log would show that etcd refuses them.
    const mayMatter = version === undefined ? log === undefined : !/^3\.[0-5]\./.test(version);
    // 3.6 never starts on data of 3.4, whose own /health makes v2 requests.
    const isTooOld = /^3\.[0-4]\./.test(data?.files?.database?.clusterVersion ?? "");
    return mayMatter && !isTooOld && data?.files?.hasV2Content === true
      ? "they have keys or requests of the v2 API"
      : undefined;
  },
  explain: ({ member, event }) => ({
    clause: "its data has content of the v2 API, which etcd 3.6 refuses",
    what: `the data of ${member.name} has content of the v2 API, which etcd 3.6 refuses`,
    ...(event === undefined &&
      member.version === undefined && { certainty: "possible", test: "under etcd 3.5 or older, this is no fault" }),
    remedies: [
      { kind: "copy-data", member: member.name },
      byHand`start it with etcd 3.5 and --enable-v2 --snapshot-count=1`,
      byHand`export the v2 keys, which no snapshot has, with ${exportV2Keys}`,
      byHand`move the clients to v3, and delete the v2 keys and users: ${listV2Keys} lists the keys`,
      byHand`write a few v3 keys, so that it takes a new snapshot`,
      byHand`stop the member, run ${checkOf(member)}, and upgrade only if that finds no v2 content`,
      byHand`before the upgrade, remove both flags again: 3.6 does not start with --enable-v2, and --snapshot-count=1 slows it down`,
    ],
    loses: "all v2 keys and users; the export lacks the users, and keys that begin with _, so keep the copy",
    restoreIsUseless: true,
  }),
};
