/** Finds endpoints before there is a connection. The module is loaded at its first use. */
import type { SrvRequest } from "../adapters/etcd/discovery/srv.ts";

/** @throws QuorateError E_DISCOVERY */
export const discoverEndpoints = async (request: SrvRequest): Promise<string[]> =>
  (await import("../adapters/etcd/discovery/srv.ts")).discoverEndpoints(request);
