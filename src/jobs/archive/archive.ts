import type { ArchiveEvent } from "../../data/archive/events.js";
import { runArchive, type ArchiveOptions } from "./run-archive.js";
import type { Context } from "../connect/context.js";

export interface FollowOptions extends Omit<ArchiveOptions, "listen"> {
  readonly onEvent?: ((event: ArchiveEvent) => void) | undefined;
}

/** Store every change of the cluster, until the signal is aborted or, with `once`, the archive has caught up. */
export const archive = (context: Context, { onEvent, ...options }: FollowOptions = {}): Promise<void> =>
  context.inConnection((connection, world) => runArchive(connection, world, { ...options, listen: onEvent }));
