/** In a full database only a deletion makes a new revision, and only the owner knows which key can be spared. */
import { byHand, etcdctl, onlyIf, quorate, withBlank } from "./advice.ts";
import type { Remedy } from "./remedy.ts";

const file = "one-key.jsonl";

/** @returns the steps for a compaction that needs a revision after the newest, which is a rewrite */
export function withNewRevision(compaction: Remedy): Remedy[] {
  const save = withBlank(quorate("export", "keys", "--prefix", "KEY", "--out", file));
  return [
    byHand`choose a key that clients can do without for a while, and save it with ${save}`,
    byHand`delete that key with ${withBlank(etcdctl("del", "KEY"))}, which creates a revision at which compaction is safe`,
    compaction,
    onlyIf("no client has written the key again", byHand`put it back with ${quorate("import", "keys", file)}`),
  ];
}
