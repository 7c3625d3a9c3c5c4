import type { QuorateError } from "../../base/errors/errors.ts";
import type { ChainRow } from "../../data/archive/events.ts";
import { asFailure, type VaultProblem } from "../../data/backup/failure.ts";
import { archiveLag, archiveState } from "./archive-state.ts";
import type { Context } from "../connect/context.ts";

export interface ArchiveStatus {
  readonly chains: readonly ChainRow[];
  readonly problems: readonly VaultProblem[];
  /** Revisions that the archive is behind the cluster, or why that is unknown; undefined when only vaults are named. */
  readonly lag: number | QuorateError | undefined;
}

/** The revisions that can be restored, and the lag. */
export const archiveStatus = (context: Context): Promise<ArchiveStatus> =>
  context.inVaults(async (vaults, spec) => {
    const state = await archiveState(vaults);
    const { connected } = await vaults.backups();
    if (spec === undefined && connected === undefined) return { ...state, lag: undefined };
    const asked = context.inConnection((connection, { cluster }) =>
      archiveLag(connection, { cluster, backups: () => vaults.backups() }),
    );
    return { ...state, lag: await asked.catch(asFailure) };
  });
