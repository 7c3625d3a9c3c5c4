/** A member is repaired in place where its owner has its definition: a static pod, a container, a pod or a unit. */
import type { DataAge, Reachable } from "../../adapters/host/host.ts";

/** @returns undefined for a member that quorate has installed */
export const dataAgeOn = (host: Reachable | undefined): DataAge | undefined => host?.dataAge ?? host?.node;

export const isInPlace = (host: Reachable | undefined): boolean => dataAgeOn(host) !== undefined;
