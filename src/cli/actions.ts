/** For verbs with several actions, each in a module of its own. */
import { QuorateError } from "../base/errors/errors.js";
import type { Verb } from "./verb.js";

export interface Action {
  /** The most arguments after the action's name. */
  readonly args: number;
  /** The options that it takes. Others are refused: an ignored `--dry-run` would be a surprise. */
  readonly options: readonly string[];
  readonly load: () => Promise<Pick<Verb, "run">>;
}

export const keyOptions = ["signingKey", "identity", "backupPassphraseFile"];
export const readingOptions = [...keyOptions, "vault", "allowUnsigned"];

/** @param call the verb and the action, for messages */
export async function runAction(
  call: string,
  action: Action,
  ...[session, args, options]: Parameters<Verb["run"]>
): Promise<number> {
  const { verify, ...others } = options;
  const given = [...Object.keys(others), ...(verify === false ? ["noVerify"] : [])];
  const option = given.find((one) => !action.options.includes(one))?.replaceAll(/[A-Z]/g, "-$&");
  const surplus = option === undefined ? args[action.args] : `--${option.toLowerCase()}`;
  if (surplus !== undefined) throw new QuorateError("E_USAGE", `\`${call}\` does not accept ${surplus}`);
  return (await action.load()).run(session, args, options);
}
