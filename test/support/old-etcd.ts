/** etcd 3.1 to 3.3, which scripts/test-old-etcd.mjs installs. */
import { hasOldEtcd, oldVersions } from "../../scripts/test-old-etcd.mjs";

/**
 * Call this in the test file itself: the runner searches the files for the call.
 * @returns the versions, oldest first, for `realEtcd` and `etcdFolder` @throws Error that explains how to get them
 */
export function needOldEtcd(): readonly string[] {
  if (!hasOldEtcd()) throw new Error("this test needs etcd 3.1 to 3.3: `node scripts/test-old-etcd.mjs`");
  return oldVersions;
}
