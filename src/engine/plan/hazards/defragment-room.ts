/** A defragmentation writes a second copy of the data in use. Without a cluster file, the free space is not known. */
import { hazardNamed } from "../../../base/versions/hazards.js";
import { within } from "../../../base/versions/versions.js";
import { specBehind, type Connection } from "../../../cluster-file/connection.js";
import { reachableHost, servingIn } from "../../observe/observation.js";
import type { HazardCheck } from "../hazards.js";
import { refuse, type Problem } from "../plan.js";
import { isOpen, isWorthIt } from "../rules/defragment.js";
import { isFull } from "../rules/reliable-members.js";

const mebibytes = (bytes: number): string => `${Math.round(bytes / 2 ** 20)} MiB`;

export const defragmentRoomHazards: HazardCheck<Connection> = ({ spec, request, goal, facts, observation }) =>
  (specBehind(spec)?.members ?? []).flatMap((member): Problem[] => {
    const { name, paths } = member;
    const isCompactedFirst = goal === "writable";
    const isMeant = isCompactedFirst ? isFull(facts) : isWorthIt(request, facts, name);
    const status = servingIn(observation.etcd).find((one) => one.name === name)?.status;
    const free = reachableHost(observation, name)?.disks[paths.data]?.freeBytes;
    if (!isMeant || !isOpen(facts, member) || status === undefined || free === undefined) return [];
    const needed = Number(status.dbSizeInUse);
    if (free >= needed) return [];

    const { running = [], text, source } = hazardNamed("defragment-on-full-disk");
    const crashes = within(status.version, running);
    const room = `${paths.data} on ${name} has ${mebibytes(free)} free, and a defragmentation needs up to ${mebibytes(needed)}`;
    const message = crashes ? `${room}; with ${status.version}, ${text} (${source})` : room;
    // The compaction may leave little enough, and a later etcd only refuses the request.
    const mayTry = request.upkeep?.force === true || (isCompactedFirst && !crashes);
    if (mayTry) return [{ code: "E_NO_SPACE", member: name, message, severity: "warn", next: "free some space there" }];
    return [refuse("E_NO_SPACE", name, message, "free some space there; or give --force")];
  });
