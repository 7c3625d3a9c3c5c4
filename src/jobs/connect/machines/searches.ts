/** What the search on named hosts has read there, for an examination that follows at once. */
import type { HostsRequest } from "../../../cluster-file/machines.ts";
import type { FoundMember } from "../discovery/find-member.ts";

/** By the JSON text of their targets, since several hosts may differ only in their ports. */
export type FoundMembers = ReadonlyMap<string, FoundMember>;

/** A connection is plain data and may be printed, so this lies beside its request. */
export const lastSearches = new WeakMap<HostsRequest, FoundMembers>();
