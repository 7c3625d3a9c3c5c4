import { join } from "node:path";
import type { HostAction, Owner } from "../../adapters/host/host.ts";
import type { OwnProgram, Release, ReleaseFolder } from "../../adapters/release/release.ts";
import { withMember } from "../observe/facts.ts";
import type { StepBase, StepKind } from "./step.ts";
import { filesIn, machine, room } from "./needs.ts";

/** Install etcd, etcdctl and (from 3.5) etcdutl in a folder of their own. */
export interface InstallRelease extends StepBase<"install-release">, Owner {
  readonly version: string;
  readonly arch: string;
  readonly path: string;
  /** Path of a link to this release, for people and scripts. */
  readonly current: string;
}

export const installRelease: StepKind<InstallRelease, ReleaseFolder | { readonly own: readonly OwnProgram[] }> = {
  kind: "install-release",
  risk: "none",
  actsOn: "host",
  needs: () => [machine, ...filesIn(), room("binaries", "release")],
  timeoutMs: 120_000,
  title: (step) => `install etcd ${step.version} (${step.arch}) in ${step.path}`,
  effect(step, now) {
    return withMember(now, step.member, {
      releases: { ...now.members[step.member]?.releases, [step.version]: "sealed" },
    });
  },
  async prefetch(step, { world, progress, warn }) {
    const own = world.ownPrograms?.(step.member, step.version);
    return own === undefined ? world.release.fetch(step.version, step.arch, progress, warn) : { own };
  },
  async run(step, { world, progress }, found) {
    const total = "own" in found ? undefined : found.binaries.reduce((sum, binary) => sum + binary.size, 0);
    const programs: readonly Pick<OwnProgram, "name" | "sha256">[] = "own" in found ? found.own : found.binaries;
    const own = { owner: step.owner, group: step.group };
    const files = "own" in found ? copies(step, found.own) : uploads(step, found, world.release);
    await world.host(step.member).act(
      [
        { do: "make-directory", path: step.path, mode: "0755", ...own },
        ...files,
        {
          do: "seal-release",
          path: step.path,
          verified: Object.fromEntries(programs.map(({ name, sha256 }) => [name, sha256])),
        },
        { do: "link", path: step.current, target: step.path },
      ],
      (sent) => progress(sent, total, `etcd ${step.version}`),
    );
  },
};

const copies = ({ path, owner, group }: InstallRelease, programs: readonly OwnProgram[]): HostAction[] =>
  programs.map(({ name, path: from, sha256 }) => ({
    do: "copy-program",
    from,
    path: join(path, name),
    owner,
    group,
    sha256,
  }));

const uploads = ({ path, owner, group }: InstallRelease, folder: ReleaseFolder, release: Release): HostAction[] =>
  folder.binaries.map(({ name, sha256 }) => ({
    do: "put-file",
    path: join(path, name),
    mode: "0755",
    owner,
    group,
    sha256,
    bytes: () => release.read(folder, name),
    file: join(folder.path, name),
  }));
