/** The library has a function for everything that the command line does, as README.md states. */
import { Command } from "commander";
import { describe, expect, it } from "vitest";
import { verbs } from "../../src/cli/verbs.js";
import * as library from "../../src/index.js";

/** Library functions by verb. Verbs with several actions have an entry for each action. */
const functions: Readonly<Record<string, readonly (keyof typeof library)[]>> = {
  init: ["init"],
  adopt: ["inspectCluster", "adoptionOf", "adoptMembers"],
  plan: ["survey", "plan"],
  up: ["settledPlan", "apply"],
  upgrade: ["upgradeTarget", "withVersion"],
  migrate: ["connect"],
  undo: ["wayBack"],
  restart: ["plan", "apply"],
  stop: ["plan", "apply"],
  destroy: ["plan", "apply"],
  health: ["health"],
  status: ["observe"],
  serve: ["openMonitor", "metricsText"],
  du: ["openSnapshot"],
  logs: ["memberLog"],
  doctor: ["doctor"],
  advise: ["advise"],
  "hash-check": ["hashCheck"],
  defrag: ["surveyDatabase"],
  compact: ["surveyDatabase"],
  "recover-space": ["surveyDatabase"],
  recover: ["planRecovery", "apply"],
  rebuild: ["surveyDatabase"],
  drill: ["planDrill", "applyDrill"],
  "drill kill-leader": ["planDrill"],
  "drill kill-follower": ["planDrill"],
  "drill transfer-leadership": ["planDrill"],
  "drill freeze-leader": ["planDrill"],
  "drill isolate-leader": ["planDrill"],
  "drill isolate-follower": ["planDrill"],
  "drill lose-data": ["planDrill"],
  "drill lose-host": ["planDrill"],
  drills: ["listDrills"],
  certs: ["collectCertificates"],
  "certs list": ["collectCertificates"],
  "certs issue": ["issueClient"],
  "certs csr": ["open"],
  "certs revoke": ["revoke"],
  "certs renew": ["openWorld", "plan", "apply"],
  "certs rotate-ca": ["makeNextCa"],
  "certs export": ["exportCfsslNames"],
  log: ["journalsOfOperator", "journalsOfHosts"],
  unlock: ["lockHolders", "stealLock"],
  "state export": ["exportRecords"],
  "state import": ["importRecords"],
  "state rebuild": ["rebuildRecords"],
  "export prometheus": ["exportPrometheus"],
  "export grafana": ["exportGrafana"],
  "export kubeadm": ["open"],
  "export kube-apiserver": ["open"],
  "export flannel": ["open"],
  "export patroni": ["open"],
  "export etcdctl": ["etcdctlEnvironment"],
  "export env": ["tutorialEnvironment"],
  "export keys": ["clusterKeys", "exportKeys"],
  "import keys": ["withExportedKeys", "surveyKeys", "applyKeys"],
  backup: ["backupRound"],
  "backup take": ["takeBackup"],
  "backup verify": ["verifyBackup"],
  "backup schedule": ["installJob", "jobState", "removeJob"],
  "backup pin": ["changePin"],
  "backup unpin": ["changePin"],
  "backup copy": ["copyInto"],
  "backup prune": ["pruneBackups"],
  "backup control-plane": ["open"],
  backups: ["backupState"],
  restore: ["restoreSurveyor", "backupSource"],
  "keys ls": ["clusterKeys", "withBackupKeys"],
  "keys get": ["clusterKeys", "withBackupKeys"],
  "keys history": ["open"],
  "keys diff": ["keyDifferences"],
  "keys restore": ["surveyKeys", "applyKeys"],
  "keys undelete": ["open"],
  "backup ls": ["withBackupKeys"],
  "backup cat": ["withBackupKeys"],
  "backup history": ["open"],
  "backup diff": ["keyDifferences"],
  archive: ["runArchive"],
  "archive follow": ["runArchive"],
  "archive status": ["archiveState", "archiveLag"],
  "archive verify": ["verifyArchive", "snapshotAt"],
  "archive merge": ["mergeArchive"],
  "archive schedule": ["installJob"],
  explain: ["explain"],
};

const exported: ReadonlyMap<string, unknown> = new Map(Object.entries(library));

/** Shell completion exists only for the command line. */
const onlyCommandLine = "completion";

describe("the library", () => {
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
