import { join } from "node:path";
import type { HostAction, Owner } from "../../adapters/host/host.js";
import type { ReleaseFolder } from "../../adapters/release/release.js";
import { withMember } from "../observe/facts.js";
import type { StepBase, StepKind } from "./step.js";

/** Install etcd, etcdctl and (from 3.5) etcdutl in a folder of their own. */
export interface InstallRelease extends StepBase<"install-release">, Owner {
  readonly version: string;
  readonly arch: string;
  readonly path: string;
  /** Path of a link to this release, for people and scripts. */
  readonly current: string;
}

export const installRelease: StepKind<InstallRelease, ReleaseFolder> = {
  kind: "install-release",
  risk: "none",
  actsOn: "host",
  timeoutMs: 120_000,
  title: (step) => `install etcd ${step.version} (${step.arch}) in ${step.path}`,
  effect(step, now) {
    return withMember(now, step.member, {
      releases: { ...now.members[step.member]?.releases, [step.version]: "sealed" },
    });
  },
  prefetch: (step, { world, progress, warn }) => world.release.fetch(step.version, step.arch, progress, warn),
  async run(step, { world, progress }, release) {
    const total = release.binaries.reduce((sum, binary) => sum + binary.size, 0);
    const own = { owner: step.owner, group: step.group };
    const uploads: HostAction[] = release.binaries.map((binary) => ({
      do: "put-file",
      path: join(step.path, binary.name),
      mode: "0755",
      ...own,
      sha256: binary.sha256,
      bytes: () => world.release.read(release, binary.name),
      file: join(release.path, binary.name),
    }));
    await world.host(step.member).act(
      [
        { do: "make-directory", path: step.path, mode: "0755", ...own },
        ...uploads,
        {
          do: "seal-release",
          path: step.path,
          verified: Object.fromEntries(release.binaries.map(({ name, sha256 }) => [name, sha256])),
        },
        { do: "link", path: step.current, target: step.path },
      ],
      (sent) => progress(sent, total, `etcd ${step.version}`),
    );
  },
};
