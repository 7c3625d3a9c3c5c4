import type { Member } from "../../adapters/etcd/cluster.ts";

const stallMs = 30_000;

/** A member's snapshot, which fails when nothing arrives for 30 s. @throws EtcdError */
export async function* watchedSnapshot(
  member: Pick<Member, "snapshot">,
  { signal, onBytes }: { readonly signal?: AbortSignal | undefined; readonly onBytes?: (soFar: number) => void },
): AsyncGenerator<Uint8Array> {
  const stalled = new AbortController();
  const timer = setTimeout(() => stalled.abort(), stallMs);
  let bytes = 0;
  try {
    for await (const blob of member.snapshot(AbortSignal.any([stalled.signal, ...(signal ? [signal] : [])]))) {
      timer.refresh();
      bytes += blob.length;
      onBytes?.(bytes);
      yield blob;
    }
  } finally {
    clearTimeout(timer);
  }
}
