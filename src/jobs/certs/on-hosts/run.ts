/** What the parts of a renewal on named hosts share. */
import { QuorateError } from "../../../base/errors/errors.ts";
import { again } from "../../../base/errors/advice.ts";
import type { CaKeys } from "./ca-keys.ts";
import type { Decision, RenewalChoice } from "./decide.ts";
import type { RenewalEvent } from "./report.ts";
import type { ConsentOptions } from "../../run/consent.ts";
import type { ClusterOptions } from "../../connect/context.ts";
import type { CertificateHostsOptions, NamedHosts } from "./named-hosts.ts";

export interface RenewOnHostsOptions
  extends
    CertificateHostsOptions,
    RenewalChoice,
    ConsentOptions,
    Pick<ClusterOptions, "passphrase" | "userLogin" | "cwd" | "env" | "command"> {
  /** Files on this machine with the keys of the CAs. Default: the keys beside the CAs on the hosts. */
  readonly caKeys?: readonly string[] | undefined;
  readonly dryRun?: boolean | undefined;
  readonly onEvent?: ((event: RenewalEvent) => unknown) | undefined;
  /** Aborting ends the run after its current file. The same call continues from there. */
  readonly signal?: AbortSignal | undefined;
}

export interface RenewalRun {
  readonly options: RenewOnHostsOptions;
  /** For the lock. */
  readonly command: string;
  readonly hosts: NamedHosts;
  readonly decision: Decision;
  readonly keys: CaKeys;
}

/** @throws QuorateError E_INTERRUPTED */
export function demandNotAborted({ options }: RenewalRun): void {
  if (options.signal?.aborted !== true) return;
  throw new QuorateError("E_INTERRUPTED", "the renewal was stopped", { remedies: [again] });
}
