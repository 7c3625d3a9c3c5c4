/** Recognizes the drop-in that keeps a unit from starting during a repair. hold-files.sh has its name too. Pure. */
import type { Sections } from "../../observe/observe-sections.ts";

export const isHold = (path: string): boolean => path.endsWith(".service.d/zz-quorate-hold.conf");

/** From the disk, since systemd names a drop-in that is gone until it is reloaded. */
export const holdIn = (sections: Sections): string | undefined =>
  sections
    .all("drop-in")
    .map(({ words }) => words.join(" "))
    .find(isHold);
