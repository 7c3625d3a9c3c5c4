import { changePin, type Pinned } from "./pin-backup.ts";
import type { Context } from "../connect/context.ts";
export interface UnpinOptions {
  /** A backup's name, number or label, "proven" or "latest". */
  readonly backup: string;
}

export interface PinOptions extends UnpinOptions {
  /** It names the backup from now on. Default: the label that it has, if any. */
  readonly label?: string | undefined;
}

/** Let retention keep a backup, in every location that has it. */
export const pin = (context: Context, { backup, label }: PinOptions): Promise<Pinned> =>
  context.inVaults((world) => changePin(world, backup, { label }));

/** End a pin. The backup stays until retention runs. */
export const unpin = (context: Context, { backup }: UnpinOptions): Promise<Pinned> =>
  context.inVaults((world) => changePin(world, backup, undefined));
