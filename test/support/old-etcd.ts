/** etcd 3.1 to 3.3, which scripts/test-old-etcd.mjs installs. */
interface OldEtcdScript {
  readonly oldVersions: readonly string[];
  readonly hasOldEtcd: () => boolean;
}

const script = (await import(new URL("../../scripts/test-old-etcd.mjs", import.meta.url).href)) as OldEtcdScript;

/**
 * Call this in the test file itself: `npm run test:slow` searches the files for the call.
 * @returns the versions, oldest first, for `realEtcd` and `etcdFolder` @throws Error that explains how to get them
 */
export function needOldEtcd(): readonly string[] {
  if (!script.hasOldEtcd()) throw new Error("this test needs etcd 3.1 to 3.3: `node scripts/test-old-etcd.mjs`");
  return script.oldVersions;
}
