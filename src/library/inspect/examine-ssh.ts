/** The hosts that `doctor` is given without a cluster file. */
import { setTimeout as pause } from "node:timers/promises";
import { userName } from "../../base/files/user-name.js";
import type { HostSpec } from "../../cluster-file/spec.js";
import { targetsOf, type Target } from "../../use-cases/adopt/target.js";
import { deadlineFor, hostWithDeadline } from "../../use-cases/doctor/hosts/deadline.js";
import type { HostOptions } from "../../use-cases/doctor/hosts/examine-host.js";
import { examineTargets, type ExaminedTargets } from "../../use-cases/doctor/hosts/examine-targets.js";
import { openBareHost } from "../../world/open-hosts.js";
import type { Context } from "../context.js";

export interface SshOptions extends HostOptions {
  /** HOST, USER@HOST or USER@HOST:PORT, as for ssh. */
  readonly ssh: readonly string[];
  /** The systemd unit that runs etcd. Default: whatever runs it. */
  readonly unit?: string | undefined;
  /** How to become root. Default: none for the login root, and otherwise sudo. */
  readonly become?: "none" | "sudo" | "sudo-password" | undefined;
}

/** @throws QuorateError E_USAGE for a text that names no host. A host that fails is a part of the answer */
export async function examineSsh({ options }: Pick<Context, "options">, asked: SshOptions): Promise<ExaminedTargets> {
  const targets = targetsOf(asked.ssh).map((target) => {
    const spec = hostSpecOf(target, asked);
    const name = target.port === undefined ? target.host : `${target.host}:${target.port}`;
    return { target, host: hostWithDeadline(openBareHost(name, spec, options.sudoPassword), deadlineFor([spec])) };
  });
  const clock = { now: Date.now, sleep: (ms: number) => pause(ms) };
  try {
    return await examineTargets(targets, clock, { ...asked, unit: asked.unit?.replace(/\.service$/, "") });
  } finally {
    await Promise.allSettled(targets.map(({ host }) => host.close()));
  }
}

const hostSpecOf = (target: Target, { become }: SshOptions): HostSpec => ({
  ...target,
  kind: "ssh",
  identity: undefined,
  jump: undefined,
  become: become ?? ((target.user ?? userName()) === "root" ? "none" : "sudo"),
  ports: "direct",
});
