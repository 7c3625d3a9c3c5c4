/** Flags of `plan`, `up`, `upgrade` and `undo` that allow what a plan does not do by default. */
import type { Command } from "commander";
import type { Allowances } from "../jobs/run/options.ts";
import { declareLoggedInput, declareSecrets, type SecretOptions } from "./secrets.ts";
import { collect, declareRevert, underHeading } from "./verb.ts";
import { time } from "./moment-options.ts";
import type { RevertOptions } from "../jobs/run/applied/compare-file.ts";

export interface PlanningFlags extends SecretOptions, Allowances, RevertOptions {}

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
      "remove a member that is not in the cluster file, or whose kubeadm node is gone, by its name or ID in `status`; or forget a removed one whose host is gone for good; repeatable",
      collect,
    )
    .option("--accept-downtime", "restart members although the cluster is unavailable meanwhile (one or two members)")
    .option("--new-password <user>", "ask for a new password of this user (`password: prompt`); repeatable", collect);
  underHeading(command, "When a change waits for clients", () =>
    command
      .option("--drop-old-ca", "drop the old CA although clients are known to have certificates of it")
      .option("--close-plaintext", "stop serving clients without TLS, on a cluster that had `tls: off`")
      .option("--balancer-updated", "the balancers of `clients` have the new members, so the last old one may go"),
  );
  underHeading(command, "When the file takes back applied changes", () =>
    declareRevert(command).option(
      "--file-time <time>",
      "when the file was committed: take back what was applied before, and nothing later",
      time,
    ),
  );
  declareSecrets(command, { ca });
  declareLoggedInput(command);
}
