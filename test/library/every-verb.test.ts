/** The library has a function for everything that the command line does, as README.md states. */
import { readFileSync } from "node:fs";
import { Command } from "commander";
import { describe, expect, it } from "vitest";
import { verbs } from "../../src/cli/verbs.ts";
import * as library from "../../src/index.ts";

/** Library functions by verb. Verbs with several actions have an entry for each action. */
const functions: Readonly<Record<string, readonly (keyof typeof library | `cluster.${keyof library.Cluster}`)[]>> = {
  init: ["init"],
  adopt: ["adoptMembers"],
  plan: ["cluster.plan"],
  up: ["cluster.up"],
  upgrade: ["cluster.upgrade", "cluster.checkUpgrade", "checkUpgradeOfFiles"],
  migrate: ["cluster.migrate"],
  undo: ["cluster.undo"],
  restart: ["cluster.restart"],
  stop: ["cluster.stop"],
  destroy: ["cluster.destroy"],
  health: ["cluster.health", "cluster.watchHealth"],
  status: ["cluster.status"],
  serve: ["readConfigFile", "resolveConfig", "openMonitor", "serve"],
  du: ["cluster.du", "cluster.activity", "openSnapshot"],
  logs: ["cluster.logs", "cluster.followLog"],
  doctor: ["cluster.doctor", "cluster.fix", "cluster.measure", "doctor"],
  advise: ["cluster.advise"],
  "hash-check": ["cluster.hashCheck"],
  defrag: ["cluster.defrag"],
  compact: ["cluster.compact"],
  "recover-space": ["cluster.recoverSpace"],
  recover: ["cluster.recover"],
  rebuild: ["cluster.rebuild"],
  drill: ["cluster.drill", "cluster.drillAll"],
  "drill kill-leader": ["cluster.drill"],
  "drill kill-follower": ["cluster.drill"],
  "drill transfer-leadership": ["cluster.drill"],
  "drill freeze-leader": ["cluster.drill"],
  "drill isolate-leader": ["cluster.drill"],
  "drill isolate-follower": ["cluster.drill"],
  "drill lose-data": ["cluster.drill"],
  "drill lose-host": ["cluster.drill"],
  drills: ["cluster.drills"],
  certs: ["cluster.certificates", "certificatesOnHosts"],
  "certs list": ["cluster.certificates"],
  "certs issue": ["cluster.issueCertificate"],
  "certs csr": ["cluster.requestCertificates"],
  "certs revoke": ["cluster.revokeCertificate"],
  "certs renew": ["cluster.renewCertificates", "renewCertificatesOnHosts"],
  "certs rotate-ca": ["cluster.rotateCa"],
  "certs export": ["cluster.exportCertificates"],
  log: ["cluster.journals", "parseJournal"],
  unlock: ["cluster.lockHolders", "cluster.unlock"],
  "state export": ["exportRecords"],
  "state import": ["importRecords"],
  "state file": ["cluster.appliedFile"],
  "state rebuild": ["rebuildRecords"],
  "export prometheus": ["exportPrometheus"],
  "export grafana": ["exportGrafana"],
  "export kubeadm": ["cluster.exportClient"],
  "export kube-apiserver": ["cluster.exportClient"],
  "export flannel": ["cluster.exportClient", "cluster.writeFlannelNetwork"],
  "export patroni": ["cluster.exportClient"],
  "export etcdctl": ["etcdctlEnvironment"],
  "export env": ["tutorialEnvironment"],
  "export keys": ["cluster.readKeys", "exportKeys"],
  "import keys": ["withExportedKeys", "cluster.writeKeys"],
  backup: ["cluster.backup"],
  "backup take": ["cluster.backup"],
  "backup verify": ["cluster.verify"],
  "backup schedule": ["installJob", "jobState", "removeJob"],
  "backup pin": ["cluster.pin"],
  "backup unpin": ["cluster.unpin"],
  "backup copy": ["cluster.copyBackups"],
  "backup prune": ["cluster.prune"],
  "backup control-plane": ["cluster.controlPlaneFiles"],
  backups: ["cluster.backups"],
  restore: ["cluster.restore", "cluster.undoRestore", "cluster.restoreNamespace", "cluster.restoreToFolder"],
  "keys ls": ["cluster.readKeys"],
  "keys get": ["cluster.readKeys"],
  "keys history": ["cluster.readHistory"],
  "keys diff": ["cluster.readKeys", "keyDifferences"],
  "keys restore": ["cluster.restoreKeys"],
  "keys undelete": ["cluster.restoreKeys"],
  archive: ["cluster.archive"],
  "archive follow": ["cluster.archive"],
  "archive status": ["cluster.archiveStatus"],
  "archive verify": ["cluster.verifyArchive"],
  "archive merge": ["cluster.mergeArchive"],
  "archive schedule": ["installJob"],
  explain: ["explain"],
};

/** It connects to nothing before its first call. */
const cluster = await library.connect({ endpoints: ["127.0.0.1:2379"] });
const exported: ReadonlyMap<string, unknown> = new Map<string, unknown>([
  ...Object.entries(library),
  ...Object.entries(cluster).map(([name, call]): [string, unknown] => [`cluster.${name}`, call]),
]);

/** Shell completion exists only for the command line. */
const onlyCommandLine = "completion";

describe("the library", () => {
  it("exports exactly the values that its page lists", () => {
    const page = readFileSync(new URL("../../docs/reference/library.md", import.meta.url), "utf8");
    const section = page.split(/^## /m).find((one) => one.startsWith("Exports\n")) ?? "";
    const cells = [...section.matchAll(/^\| (`.*?) \|/gm)].map(([, cell = ""]) => cell);
    const listed = cells.flatMap((cell) => [...cell.matchAll(/`(\w+)[^`]*`/g)].map(([, name = ""]) => name));
    expect(Object.keys(library).sort()).toEqual(listed.sort());
  });

  it("has functions for every verb of the command line and each of its actions", async () => {
    const calls = await Promise.all(
      verbs.map(async ({ name, load }) => {
        const { verb } = await load();
        if ("run" in verb) {
          const command = new Command(name);
          verb.declare(command);
          const [first] = command.registeredArguments;
          const choices = (first?.argChoices ?? []).map((choice) => `${name} ${choice}`);
          return first?.required === true && choices.length > 0 ? choices : [name, ...choices];
        }
        const subcommands = Object.keys(verb.subcommands).map((subcommand) => `${name} ${subcommand}`);
        return verb.byDefault === undefined ? subcommands : [name, ...subcommands];
      }),
    );
    const all = calls.flat().filter((call) => call.split(" ")[0] !== onlyCommandLine);
    expect(all.filter((call) => functions[call] === undefined)).toEqual([]);
    expect(Object.keys(functions).filter((call) => !all.includes(call))).toEqual([]);
  });

  it.each(Object.entries(functions))("exports the functions for `%s`", (_call, names) => {
    for (const name of names) expect(exported.get(name), name).toBeTypeOf("function");
  });
});
