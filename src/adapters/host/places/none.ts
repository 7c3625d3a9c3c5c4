/** Stands where a member has no place: only its API is reached. */
import { QuorateError } from "../../../base/errors/errors.ts";
import type { Host } from "../host.ts";

export function noPlace(name: string): Host {
  const error = new QuorateError(
    "E_HOST_UNREACHABLE",
    `the host of ${name} was not named, so only its API is reached`,
    {
      where: name,
      next: "name the host of every member, each with --ssh",
    },
  );
  return {
    name,
    roundTrips: 0,
    observe: async () => ({ reach: "unreachable", error }),
    act: () => Promise.reject(error),
    lock: () => Promise.reject(error),
    unlock: async () => undefined,
    close: async () => undefined,
  };
}
