import type { Skews } from "../../base/tls/clock-skew.ts";
import type { Spec } from "../../cluster-file/spec.ts";
import { reachableHost, type Observation } from "./observation.ts";

/** How the clocks of the members' hosts differ from this machine's. Those of former members do not count. */
export const skewsIn = ({ members }: Spec, hosts: Observation["hosts"]): Skews =>
  Object.fromEntries(
    members.flatMap(({ name }) => {
      const skew = reachableHost({ hosts }, name)?.clockSkew;
      return skew === undefined ? [] : [[name, skew]];
    }),
  );
