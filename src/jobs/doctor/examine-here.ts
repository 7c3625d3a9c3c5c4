/** What `doctor` reads of a member that was found on this machine. */
import type { HostOptions } from "./hosts/examine-host.js";
import { examineTargets, type ExaminedTargets } from "./hosts/examine-targets.js";
import { findHere } from "../connect/here/find-here.js";
import { onThisMachine } from "../connect/here/search.js";
import { clock } from "../../world/real-clock.js";

/** @param id as in `FoundHere`. The member is looked for again, since it may have ended or started meanwhile */
export const examineHere = (id: string, options: HostOptions): Promise<ExaminedTargets> =>
  onThisMachine((host, target) =>
    examineTargets([{ host, target }], clock, { ...options, find: () => findHere(host, target, id) }),
  );
