import type { HashComparison } from "../../engine/observe/hashes.ts";
import { hashCheck as compareMembers } from "../connect/ask-health.ts";
import type { Context } from "../connect/context.ts";

/** Compare the hash of every member's keys at one revision. */
export const hashCheck = (context: Context): Promise<HashComparison> => context.inConnection(compareMembers);
