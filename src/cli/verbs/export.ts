/** `quorate export WHAT`: settings for other programs, as text to source or as files. */
import { invariant } from "../../base/errors/errors.js";
import { etcdctlEnvironment } from "../../use-cases/export/formats/etcdctl-environment.js";
import { tutorialEnvironment } from "../../use-cases/export/formats/tutorial-environment.js";
import type { Spec } from "../../cluster-file/spec.js";
import { demandClient } from "../../use-cases/inspect/health.js";
import { declareMonitoring, exportMonitoring, type MonitoringOptions } from "../export-monitoring.js";
import type { SourceOptions } from "../keys/source.js";
import { declareMoment } from "../moment-options.js";
import { declareVault } from "../vault-options.js";
import { declareSecrets } from "../secrets.js";
import { exit } from "../session.js";
import { demandMembers, examples, type Verb } from "../verb.js";
import { inCluster, specOf } from "../world.js";

interface ExportOptions extends MonitoringOptions, SourceOptions {
  readonly member?: string;
}

export const verb: Verb = {
  declare(command) {
    command
      .addArgument(
        command
          .createArgument(
            "<what>",
            "etcdctl: variables for a plain etcdctl; env: the tutorial's environment.sh; prometheus, grafana: files for them; keys: keys, values and leases as JSON lines",
          )
          .choices(["etcdctl", "env", "prometheus", "grafana", "keys"]),
      )
      .option("--member <name>", "with env: NODE_NAME and NODE_IP of this member too")
      .option("--out <path>", "with prometheus or grafana: the folder (default: monitoring); with keys: a new file")
      .option("--prefix <prefix>", "with keys: only those that begin with this")
      .option("--from <backup>", "with keys: read this backup, not the running cluster");
    declareVault(declareMoment(command));
    declareSecrets(declareMonitoring(command), { ca: "use" });
    examples(command, [
      ['eval "$(quorate export etcdctl)" && etcdctl member list', "talk to the cluster with etcd's own tool"],
      ["quorate export env > environment.sh", "ETCD_NODES, ETCD_ENDPOINTS, FLANNEL_ETCD_PREFIX, CLUSTER_CIDR …"],
      ["quorate export env --member etcd-host0", "as it stands on that member's host"],
      ["quorate export prometheus", "scrape configuration, alert rules and their tests"],
      ["quorate export grafana", "a board"],
      ["quorate export keys --out keys.jsonl", "for `quorate import keys`"],
    ]);
  },

  async run(session, [what], options: ExportOptions) {
    if (what === "prometheus" || what === "grafana") return exportMonitoring(session, what, options);
    if (what === "keys") return (await import("../keys/export.js")).run(session, options);
    invariant(what === "etcdctl" || what === "env", "the parser lets only known words pass");
    const text =
      what === "env"
        ? environmentOf(await specOf(session), options.member)
        : await inCluster(session, async (spec, api) =>
            etcdctlEnvironment(spec, (await demandClient(spec, api))?.files),
          );
    if (session.json) session.answer({ text });
    else session.terminal.out.write(text);
    return exit.done;
  },
};

/** @throws QuorateError E_USAGE when there is no such member */
function environmentOf(spec: Spec, member: string | undefined): string {
  if (member !== undefined) demandMembers(spec, [member], "--member");
  return tutorialEnvironment(spec, member);
}
