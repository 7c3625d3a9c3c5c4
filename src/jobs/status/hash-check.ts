import type { HashComparison } from "../../engine/observe/hashes.js";
import { hashCheck as compareMembers } from "../connect/ask-health.js";
import type { Context } from "../connect/context.js";

/** Compare the hash of every member's keys at one revision. */
export const hashCheck = (context: Context): Promise<HashComparison> => context.inConnection(compareMembers);
