import type { ScratchUse } from "../backup/scratch-room.ts";

/** A check can wait, and an etcd will run on the copy. So it leaves more room than a repair does. */
export const copyOfMember: ScratchUse = { subject: "its copy", code: "E_NO_SPACE", reserveBytes: 2 ** 30 };
