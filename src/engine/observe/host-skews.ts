import type { Skews } from "../../base/tls/clock-skew.js";
import type { Spec } from "../../cluster-file/spec.js";
import { reachableHost, type Observation } from "./observation.js";

/** How the clocks of the members' hosts differ from this machine's. Those of former members do not count. */
export const skewsIn = ({ members }: Spec, hosts: Observation["hosts"]): Skews =>
  Object.fromEntries(
    members.flatMap(({ name }) => {
      const skew = reachableHost({ hosts }, name)?.clockSkew;
      return skew === undefined ? [] : [[name, skew]];
    }),
  );
