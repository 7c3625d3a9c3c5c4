/** Finds endpoints before there is a connection. The modules are loaded at their first use. */
import type { Preset, PresetFlags } from "../adapters/etcd/discovery/presets.js";
import type { SrvRequest } from "../adapters/etcd/discovery/srv.js";

/** @throws QuorateError E_DISCOVERY */
export const findPreset = async (preset: Preset): Promise<PresetFlags> =>
  (await import("../adapters/etcd/discovery/presets.js")).findPreset(preset);

/** @throws QuorateError E_DISCOVERY */
export const discoverEndpoints = async (request: SrvRequest): Promise<string[]> =>
  (await import("../adapters/etcd/discovery/srv.js")).discoverEndpoints(request);
