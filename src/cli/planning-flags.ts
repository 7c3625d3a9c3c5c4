/** Flags of `plan`, `up`, `upgrade` and `undo` that allow what a plan does not do by default. */
import type { Command } from "commander";
import { QuorateError } from "../base/errors/errors.js";
import type { Spec } from "../cluster-file/spec.js";
import type { PlanOptions } from "../use-cases/change/survey.js";
import { declareSecrets, type SecretOptions } from "./secrets.js";
import { collect, demandMembers } from "./verb.js";

export interface PlanningFlags extends SecretOptions {
  readonly moveAside?: readonly string[];
  readonly replaceData?: readonly string[];
  readonly remove?: readonly string[];
  readonly acceptDowntime?: boolean;
  readonly dropOldCa?: boolean;
  readonly closePlaintext?: boolean;
  readonly newPassword?: readonly string[];
}

/** @param ca whether the verb may create the CA's key too */
export function declarePlanning(command: Command, ca: "use" | "make" = "use"): void {
  command
    .option("--move-aside <member>", "rename foreign data that is in this member's way; repeatable", collect)
    .option(
      "--replace-data <member>",
      "this member's data is gone for good: remove the member, and add it again; repeatable",
      collect,
    )
    .option(
      "--remove <member>",
      "remove a member that is not in the cluster file, by its name or ID in `status`; or forget a removed one whose host is gone for good; repeatable",
      collect,
    )
    .option("--accept-downtime", "restart members although the cluster is unavailable meanwhile (one or two members)")
    .option("--drop-old-ca", "drop the old CA although clients are known to have certificates of it")
    .option("--close-plaintext", "stop serving clients without TLS, on a cluster that had `tls: off`")
    .option("--new-password <user>", "ask for a new password of this user (`password: prompt`); repeatable", collect);
  declareSecrets(command, { ca });
}

/** @throws QuorateError E_USAGE for a member that is not in the file, or a user without `password: prompt` */
export function planningOf(spec: Spec, flags: PlanningFlags): PlanOptions {
  const { moveAside = [], replaceData = [], remove = [] } = flags;
  const { acceptDowntime = false, dropOldCa = false, closePlaintext = false } = flags;
  demandMembers(spec, moveAside, "--move-aside");
  demandMembers(spec, replaceData, "--replace-data");
  demandPrompts(spec, flags.newPassword ?? []);
  return { moveAside, replaceData, remove, downtime: acceptDowntime, dropOldCa, closePlaintext };
}

function demandPrompts({ auth }: Spec, users: readonly string[]): void {
  const asked = Object.entries(auth?.users ?? {}).flatMap(([name, { password }]) =>
    password?.kind === "prompt" ? [name] : [],
  );
  const other = users.find((user) => !asked.includes(user));
  if (other === undefined) return;
  throw new QuorateError("E_USAGE", `--new-password ${other}: the password of this user is not asked for`, {
    expected: asked.length === 0 ? "a user with `password: prompt` in the file" : asked.join(", "),
    found: other,
    next: "change the file or the variable that the password is read from, and run `quorate up`",
  });
}
