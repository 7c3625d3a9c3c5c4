import { withMember } from "../observe/facts.ts";
import type { StepBase, StepKind } from "./step.ts";

/** Leave a node to kubeadm: manifests that quorate has moved return, and quorate's own files are removed. */
export interface GiveBack extends StepBase<"give-back"> {
  readonly unit: string;
  readonly state: string;
  /** Its manifest lies outside of kubelet's folder. */
  readonly starts: boolean;
}

export const giveBack: StepKind<GiveBack> = {
  kind: "give-back",
  risk: "none",
  sign: () => "-",
  actsOn: "host",
  clearsHost: true,
  removes: ({ state }) => [state],
  timeoutMs: 60_000,
  title: ({ starts }) => `${starts ? "put etcd's manifest back, and " : ""}remove quorate's own files`,
  effect({ member, state, starts }, now) {
    const { directories = {}, controlPlane, process } = now.members[member] ?? {};
    return withMember(now, member, {
      marker: "no",
      markedElsewhere: undefined,
      directories: Object.fromEntries(Object.entries(directories).filter(([path]) => path !== state)),
      ...(controlPlane !== undefined && { controlPlane: "started" }),
      ...(starts && process === "stopped" && { process: "up" }),
    });
  },
  run: ({ member, unit, state, starts }, { world }) =>
    world
      .host(member)
      .act([
        ...(starts ? [{ do: "start", unit } as const] : []),
        { do: "start-control-plane" },
        { do: "forget-starts" },
        { do: "remove", path: state, data: false },
      ]),
};
