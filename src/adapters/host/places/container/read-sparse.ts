/** etcd preallocates its log and its database, and `kubectl exec` would take seconds to transfer those zeros. */
import type { HostAction } from "../../host.ts";
import { quotePath } from "../../quote.ts";
import { shellScript } from "../../shell-script.ts";
import type { Shell } from "../../shell.ts";

type PartRead = Extract<HostAction, { do: "read-part" }>;

const headBytes = 128 * 1024;
const zerosFollow = 3;

export const isLongRead = (action: HostAction | undefined): action is PartRead =>
  action?.do === "read-part" && action.length > headBytes;

/** @returns false after a failure, which the usual read then explains */
export async function readSparse(shell: Shell, { path, offset, length, answer }: PartRead): Promise<boolean> {
  const script = shellScript("host/places/container/read-sparse.sh", [quotePath(path), offset, length, headBytes]);
  const { status, stdout } = await shell.run({ script });
  const isHead = status === zerosFollow && stdout.length === headBytes;
  if (status !== 0 && !isHead) return false;
  answer(isHead ? Buffer.concat([stdout], length) : stdout);
  return true;
}
