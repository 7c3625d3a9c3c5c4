import type { Spec } from "../cluster-file/spec.ts";
import { clusterIdOf } from "./cluster-id.ts";
import { sealerOf } from "./open-sealer.ts";
import type { ConnectedWorld, World } from "./world.ts";

/** A whole world, for jobs that need only a connection. */
export const connectedWorld = (spec: Spec, world: World): ConnectedWorld => ({
  ...world,
  clusterId: () => clusterIdOf(spec, world.cluster),
  recordsFolder: async () => spec.stateDir,
  sealer: sealerOf(spec),
});
