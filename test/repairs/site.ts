/** What a case needs of the place where it runs. All places share the build, the faults and the judge. */
import type { WithEtcdctl, WithFiles } from "../harness/place.ts";
import type { RepairCase } from "./case.ts";
import type { Bootstrap, Layout } from "./settings.ts";
import type { Timed } from "../lab/execute.ts";

/** A lab runs one case at a time, and is used for many. */
export interface RepairLab {
  /** Prepares empty data directories and the certificates, and starts no member. */
  open(one: RepairCase): Promise<Site>;
  destroy(): Promise<void>;
}

/** @param build a directory with the `dist`, `package.json` and `node_modules` of the quorate that is judged */
export type CreateRepairLab = (build: string) => Promise<RepairLab>;

/** A shell is where the operator types. Its directory and its home are new for each case, and outlast every fault. */
export interface Shell {
  /** This process finds the shell's working directory here. */
  readonly directory: string;
  /** @returns the flags that name the cluster now, such as `--kube shop` */
  target(): readonly string[];
  /** @returns `--ssh` for every host. Only an operator who has seen one host so far has that answer. */
  everyHost?(): readonly string[];
  /** Runs quorate with exactly these arguments, without a terminal, and with lines that are not wrapped. */
  quorate(args: readonly string[], env: Readonly<Record<string, string>>, timeoutMs: number): Promise<Timed>;
}

/**
 * A site is the cluster of one case. Its `etcdctl` adds `etcdctlFlags`, and sees this machine's files. Its `whileDown`
 * starts the members again, and waits for nothing; the work may replace what is inside their data directories.
 */
export interface Site extends WithEtcdctl, WithFiles {
  readonly layout: Layout;
  readonly shell: Shell;
  /**
   * Writes the owner's definition of these members with `settingsOf`, and starts or restarts them. It waits until their
   * old processes have ended, but not for a quorum. In pods, every call names all members.
   */
  define(members: readonly string[], bootstrap: Bootstrap): Promise<void>;
  /** @returns whether the member's etcd has exited by itself since the site last started it */
  hasExited(member: string): Promise<boolean>;
  /** Ends these members for good, with their data. */
  loseHosts(members: readonly string[]): Promise<void>;
  /** Starts a successor without data for each lost member. From then on, `layout` has its address. */
  replaceHosts(members: readonly string[], bootstrapOf: (member: string) => Bootstrap): Promise<void>;
  /** Stops all members that have a host, and then starts them from the owner's definition. It waits for no quorum. */
  restartAll(): Promise<void>;
  /** @returns a digest or a description of each thing that the owner has written, by its name */
  ownersFiles(): Promise<Readonly<Record<string, string>>>;
  /** @returns the end of the member's log */
  logOf(member: string): Promise<string>;
  /** @returns how a person gets into a site that was kept */
  describeAccess(): string;
  /** Leaves the lab ready for the next case. */
  remove(): Promise<void>;
}
