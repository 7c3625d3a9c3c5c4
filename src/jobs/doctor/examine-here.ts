/** What `doctor` reads of a member that was found on this machine. */
import type { HostOptions } from "./hosts/examine-host.ts";
import { examineTargets, type ExaminedTargets } from "./hosts/examine-targets.ts";
import { findHere } from "../connect/here/find-here.ts";
import { onThisMachine } from "../connect/here/search.ts";
import { clock } from "../../world/real-clock.ts";

/** @param id as in `FoundHere`. The member is looked for again, since it may have ended or started meanwhile */
export const examineHere = (id: string, options: HostOptions): Promise<ExaminedTargets> =>
  onThisMachine((host, target) =>
    examineTargets([{ host, target }], clock, { ...options, find: () => findHere(host, target, id) }),
  );
