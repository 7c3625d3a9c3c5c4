import { existsSync } from "node:fs";
import { resolve } from "node:path";
import { proveSnapshot, type VerifiedSnapshot } from "./prove-snapshot.ts";
import { openBackups } from "../../world/open-backups.ts";
import type { Context } from "../connect/context.ts";
import type { ReadingChoice } from "../connect/snapshot/source-choice.ts";
import { withUnpacked } from "../connect/snapshot/unpacked.ts";

export interface VerifySnapshotOptions extends Pick<ReadingChoice, "skipHashCheck" | "onEvent"> {
  /** The path of a snapshot, a database or a data folder, also in a gz, zip or tar. */
  readonly snapshot: string;
}

/** Restore a file into a throw-away etcd, and compare the two. A cluster file only says where etcd is from. */
export const verifySnapshot = (context: Context, options: VerifySnapshotOptions): Promise<VerifiedSnapshot> =>
  withUnpacked(context, options.snapshot, options, (snapshot) =>
    context.file !== "" && existsSync(resolve(context.cwd, context.file))
      ? context.inVaults((world) => proveSnapshot(world, snapshot))
      : proveSnapshot(openBackups({ env: context.options.env ?? process.env }), snapshot),
  );
