/** Parses the output of hung-disk.sh. Pure; accepts any output. */
import type { Reachable } from "../host.ts";
import { fieldsOf, type Sections } from "./observe-sections.ts";

/** Where a write waits for a frozen file system, in newer kernels and in older ones. */
const ofFreeze = /^(percpu_rwsem_wait|__sb_start_write)/;

export function hungDiskIn(sections: Sections): Pick<Reachable, "hungDisk"> {
  if (!sections.has("hung-disk")) return {};
  const { channel = "", file = "" } = fieldsOf(sections.lines("hung-disk"), " ");
  return { hungDisk: { isFrozen: ofFreeze.test(channel), ...(file.startsWith("/") && { file }) } };
}
