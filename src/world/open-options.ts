/** What a caller may choose when it opens the real world. */
import type { AskPassphrase, Secret } from "../adapters/pki/secret.ts";
import type { StoreOptions } from "../data/backup/store.ts";

export interface OpenOptions {
  /** Connect with the stored client certificate, and never issue one: for a world that stays open beside other runs. */
  readonly observing?: boolean;
  /** How long ssh tries to connect, and the first request waits for tunnels. Default: 10, and 8 for the latter. */
  readonly connectSeconds?: number;
  /** Called at most once per connection to a host, when `ssh.become` is "sudo-password" and sudo asks. */
  readonly sudoPassword?: (member: string) => Promise<Secret>;
  /** Send keys and data also to hosts where sudo records its input. */
  readonly acceptLoggedInput?: boolean | undefined;
  /** Reach fenced members too, as a restore and a recovery must. */
  readonly behindFence?: boolean;
  /** Read the quota from the metrics of a member whose status lacks it, since the cluster file may not be applied. */
  readonly readsQuota?: boolean;
  /** Called only when the CA key is encrypted or is to be encrypted. */
  readonly passphrase?: AskPassphrase;
  /** Called when the cluster file says that a user's password is to be prompted for. */
  readonly userPassword?: (user: string) => Promise<Secret>;
  /** Users whose password is prompted for again, although it was set before. */
  readonly newPasswords?: readonly string[];
  /** Renew certificates of these members that were issued before this time (milliseconds since the epoch). */
  readonly renew?: { readonly members: readonly string[]; readonly before: number };
  /** For a cluster of kubeadm: read the client certificate from the nodes, although the copy is not due. */
  readonly rereadLogin?: boolean;
  /** Called with one line for each deviation from the request, such as certificates that end early with their CA. */
  readonly warn?: (line: string) => void;
  /** Called with a line of progress when a release source is queried over the network. */
  readonly notice?: (line: string) => void;
  /** Other vaults or keys for backups than those of the cluster file. */
  readonly backup?: StoreOptions;
  /** Has the place of the user's state folder. Default: the variables of this process. */
  readonly env?: NodeJS.ProcessEnv | undefined;
}
