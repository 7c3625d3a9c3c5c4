/** Transactions of the kinds that have misled a replay or a hash. They write beside the keys that are counted. */
import type { Transaction } from "./case.ts";
import { post, put } from "./gateway.ts";
import type { Subject } from "./subject.ts";

const key = btoa("/other/key");
const writing = (value: string) => ({ request_put: { key, value: btoa(value) } });

/** The history is compacted first. */
export async function transact(site: Subject, member: number, transaction: Transaction): Promise<void> {
  const url = site.listensAt(member);
  await put(site, url, ["/other/key"], "first");
  const [read] = await post(site, url, "range", { key });
  const revision = read?.header?.revision;
  if (revision === undefined) return;
  const compacted = await post(site, url, "compaction", { revision, physical: true });
  const success = {
    "open-ended": [{ request_delete_range: { key, range_end: btoa("\0") } }, writing("again")],
    nested: [
      { request_txn: { compare: [{ key, target: "MOD", mod_revision: revision }], success: [writing("nested")] } },
    ],
    refused: [{ request_range: { key, revision: "2" } }, writing("refused")],
  }[transaction];
  site.note(`compaction and transaction: ${JSON.stringify([compacted, await post(site, url, "txn", { success })])}`);
}
