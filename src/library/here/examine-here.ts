/** What `doctor` reads of a member that was found on this machine. */
import type { HostOptions } from "../../use-cases/doctor/hosts/examine-host.js";
import { examineTargets, type ExaminedTargets } from "../../use-cases/doctor/hosts/examine-targets.js";
import { findHere } from "../../use-cases/here/find-here.js";
import { onThisMachine } from "./search.js";
import { clock } from "../../world/real-clock.js";

/** @param id as in `FoundHere`. The member is looked for again, since it may have ended or started meanwhile */
export const examineHere = (id: string, options: HostOptions): Promise<ExaminedTargets> =>
  onThisMachine((host, target) =>
    examineTargets([{ host, target }], clock, { ...options, find: () => findHere(host, target, id) }),
  );
