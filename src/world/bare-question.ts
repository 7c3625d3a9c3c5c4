/** The least that a member's host can be asked. Pure. */
import type { HostQuestion } from "../adapters/host/host.ts";
import type { MachinePlace } from "../cluster-file/place.ts";
import type { MemberSpec, ServiceSpec } from "../cluster-file/spec.ts";

export const bareQuestion = (
  { unit, paths }: MemberSpec,
  service: Pick<ServiceSpec, "kind" | "user" | "group">,
  place?: MachinePlace,
): HostQuestion => ({
  service: { kind: service.kind, unit, unitPath: paths.unit, ...(place?.definition && { place }) },
  user: service.user,
  group: service.group,
  texts: [],
  stats: [],
  digests: [],
  releases: [],
  data: paths.data,
  wal: paths.walDir,
  folders: [],
  state: paths.state,
  ports: [],
});
