import type { Spec } from "../cluster-file/spec.js";
import { clusterIdOf } from "./cluster-id.js";
import { sealerOf } from "./open-sealer.js";
import type { ConnectedWorld, World } from "./world.js";

/** A whole world, for jobs that need only a connection. */
export const connectedWorld = (spec: Spec, world: World): ConnectedWorld => ({
  ...world,
  clusterId: () => clusterIdOf(spec, world.cluster),
  recordsFolder: async () => spec.stateDir,
  sealer: sealerOf(spec),
});
