/** The parts of a bundle on which the choice of a repair rests. */
import { z } from "zod";
import { memberStates } from "../../engine/triage/wreck.js";

const mostMembers = 1_000;
const urls = z.array(z.string());
const amount = z.number().nonnegative().optional();

const memberList = z.looseObject({
  source: z.enum(["answer", "data", "cluster-file", "backup", "record", "log", "mentions", "settings"]),
  members: z.array(z.looseObject({ id: z.string().optional(), name: z.string(), peerUrls: urls })).max(mostMembers),
  index: amount,
  term: amount,
  revision: amount,
});

const triaged = z.looseObject({
  name: z.string(),
  state: z.enum(memberStates),
  seat: z.enum(["voter", "learner", "none"]),
});

const surveyed = z.looseObject({
  members: z.array(triaged).max(mostMembers),
  hasQuorum: z.boolean(),
  bestCopy: z.looseObject({ name: z.string(), mostRevision: amount }).optional(),
});

export const repairShapes: Readonly<Record<"memberList" | "surveyed" | "refusal", z.ZodType>> = {
  memberList: memberList.optional(),
  surveyed: surveyed.optional(),
  refusal: z.looseObject({ repair: z.string(), code: z.string(), message: z.string(), next: z.string() }).optional(),
};
