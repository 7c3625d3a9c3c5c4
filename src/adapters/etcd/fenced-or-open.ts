import type { Cluster } from "./cluster.ts";
import { either } from "./with-or-without-tls.ts";

/** For a cluster whose members may be fenced: calls each member where it serves. */
export const fencedOrOpen = (open: Cluster, fenced: Cluster): Cluster => ({
  ...open,
  member: (clientUrl) => either(open.member(clientUrl), fenced.member(clientUrl)),
  peerLinks: async (clientUrl, deadline) =>
    (await open.peerLinks(clientUrl, deadline)) ?? fenced.peerLinks(clientUrl, deadline),
  async close() {
    await Promise.all([open.close(), fenced.close()]);
  },
});
