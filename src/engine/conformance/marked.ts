/** The member markers that the adoption of a broken cluster was to write. */
import { readMarker } from "../observe/member-marker.ts";
import { reachableHost } from "../observe/observation.ts";
import { deviates, notSeen, type Deviation } from "./deviation.ts";
import type { Evidence, Expectation } from "./expectation.ts";

export function markerDeviations({ marked = [], clusterId }: Expectation, { observation }: Evidence): Deviation[] {
  const expected = `the marker of an adopted member of cluster ${clusterId}`;
  return marked.flatMap((name): Deviation[] => {
    const host = reachableHost(observation, name);
    if (host === undefined) return [notSeen(name, expected, "its host cannot be reached")];
    const marker = readMarker(host.marker);
    // Of a static pod, nothing has to be accepted.
    const isWritten = marker?.clusterId === clusterId && (marker?.adopted ?? host.node) !== undefined;
    return isWritten ? [] : [deviates(name, expected, marker === undefined ? "none" : "another marker")];
  });
}
