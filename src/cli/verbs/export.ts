/** `quorate export WHAT`: settings for other programs, as text to source or as files. */
import type { Command } from "commander";
import type { ClientName } from "../../cluster-file/clients/client-kind.ts";
import { declareConnection } from "../connection/flags.ts";
import { printEtcdctl, printEnv } from "../export-environment.ts";
import { declareMonitoring, exportMonitoring } from "../export-monitoring.ts";
import { declareSnapshot } from "../keys/snapshot-options.ts";
import { declareMoment } from "../moment-options.ts";
import { declareSecrets } from "../secrets.ts";
import { declareVault } from "../vault-options.ts";
import { declareChange, examples, type Subcommand, type VerbGroup } from "../verb.ts";

const declareFolder = (command: Command): Command =>
  command.option("--out <path>", "the directory; default: monitoring");

const etcdctl: Subcommand = {
  summary: "variables for a plain etcdctl",
  declare(command) {
    examples(command, [['eval "$(quorate export etcdctl)" && etcdctl member list', "use etcd's own tool"]]);
  },
  run: printEtcdctl,
};

const env: Subcommand = {
  summary: "the tutorial's environment.sh",
  declare(command) {
    command.option("--member <name>", "NODE_NAME and NODE_IP of this member too");
    examples(command, [
      ["quorate export env > environment.sh", "ETCD_NODES, ETCD_ENDPOINTS, FLANNEL_ETCD_PREFIX, CLUSTER_CIDR …"],
      ["quorate export env --member etcd-host0", "as it stands on that member's host"],
    ]);
  },
  run: (session, _, options) => printEnv(session, options),
};

const prometheus: Subcommand = {
  summary: "scrape configuration, alert rules and their tests",
  declare(command) {
    declareSecrets(declareMonitoring(declareFolder(command)), { ca: "use" });
    examples(command, [["quorate export prometheus", ""]]);
  },
  run: (session, _, options) => exportMonitoring(session, "prometheus", options),
};

const grafana: Subcommand = {
  summary: "a dashboard",
  declare(command) {
    examples(declareFolder(command), [["quorate export grafana", ""]]);
  },
  run: (session, _, options) => exportMonitoring(session, "grafana", options),
};

const keys: Subcommand = {
  summary: "keys, values and leases as JSON lines",
  declare(command) {
    command
      .option("--out <path>", "a new file; default: standard output")
      .option("--prefix <prefix>", "only the keys that begin with this")
      .option("--from <backup>", "read this backup, not the running cluster");
    declareSnapshot(command);
    declareVault(declareMoment(command));
    declareConnection(command);
    examples(command, [
      ["quorate export keys --out keys.jsonl", "for `quorate import keys`"],
      ["quorate export keys --snapshot a.db", "from a file"],
    ]);
  },
  run: async (session, _, options) => (await import("../keys/export.ts")).run(session, options),
};

function declareClient(command: Command, client: ClientName): Command {
  const usual = client === "patroni" ? "patroni, or patroni-SCOPE for a further scope" : client;
  command
    .option("--out <path>", `the directory; default: ${usual}`)
    .option("--host-dir <path>", "where that directory will be on the client's hosts")
    .option("--etcd-user <name>", "the client's user in etcd")
    .option("--forget", "write nothing, and stop reporting this client, which is gone");
  declareSecrets(command, { ca: "use" });
  return command;
}

const runClient =
  (client: ClientName): Subcommand["run"] =>
  async (session, _, options) =>
    (await import("../export-client.ts")).run(session, client, options);

const kubeadm: Subcommand = {
  summary: "a ClusterConfiguration with external etcd, and a certificate",
  declare(command) {
    examples(declareClient(command, "kubeadm"), [["quorate export kubeadm --out kubeadm", ""]]);
  },
  run: runClient("kubeadm"),
};

const kubeApiServer: Subcommand = {
  summary: "its flags for etcd, and a certificate",
  declare(command) {
    examples(declareClient(command, "kube-apiserver"), [["quorate export kube-apiserver --out apiserver", ""]]);
  },
  run: runClient("kube-apiserver"),
};

const flannel: Subcommand = {
  summary: "variables for flanneld, and a certificate",
  declare(command) {
    declareClient(command, "flannel")
      .option("--accept-full-access", "export the key although it opens all keys: without authentication, or as root")
      .option("--write-network", "also write the network's configuration to etcd")
      .option("--replace-network", "write it even if etcd has a different one");
    examples(declareChange(command), [["quorate export flannel --write-network", ""]]);
  },
  run: runClient("flannel"),
};

const patroni: Subcommand = {
  summary: "its section etcd3, and a certificate",
  declare(command) {
    declareClient(command, "patroni")
      .option("--scope <name>", "the name of Patroni's cluster")
      .option("--accept-full-access", "export the login although its user has the role root");
    examples(command, [["quorate export patroni --scope orders", ""]]);
  },
  run: runClient("patroni"),
};

export const verb: VerbGroup = {
  declare(command) {
    examples(command, [["quorate export keys --help", "the options of a subcommand"]]);
  },
  subcommands: { etcdctl, env, prometheus, grafana, kubeadm, "kube-apiserver": kubeApiServer, flannel, patroni, keys },
};
