/** `quorate adopt`: describe a cluster that quorate did not create, and take it over as it is. */
import { resolve } from "node:path";
import { QuorateError } from "../../base/errors/errors.ts";
import { quorateText } from "../../base/errors/instructions.ts";
import { describeCluster, takeOver, type AdoptOptions } from "../../jobs/adopt/adopt.ts";
import type { Adoption } from "../../jobs/adopt/report-types.ts";
import { demandFitTrust } from "../../jobs/connect/file-context.ts";
import { adoptionJson, adoptionLines } from "../../render/adoption-text.ts";
import { problemListLines } from "../../render/error-text.ts";
import { planLines } from "../../render/plan-text.ts";
import { openWorld } from "../../world/open.ts";
import { demandConsent } from "../ask.ts";
import { invocationOf, withAccessFlags } from "../connection/access.ts";
import { onInterrupt } from "../interrupt.ts";
import { viewOf } from "../live-view.ts";
import { declareLogin, loginOf, type LoginOptions } from "../login.ts";
import { declareSecrets, secretsOf, type SecretOptions, type Secrets } from "../secrets.ts";
import { exit, type Session } from "../session.ts";
import { collect, examples, notes, rarely, underHeading, type Verb } from "../verb.ts";

interface Options
  extends Omit<AdoptOptions, "hosts" | "ssh" | "reading" | "open" | "warn">, SecretOptions, LoginOptions {
  readonly yes?: boolean;
}

export const verb: Verb = {
  readsNoClusterFile: true,

  declare(command) {
    command
      .argument("[host...]", "hosts of the members: HOST, USER@HOST or USER@HOST:PORT, as for ssh; none: this machine")
      .option("--name <name>", "name for the cluster (default: etcd)")
      .option("--unit <unit>", "the systemd unit that runs etcd (default: the one in which etcd runs)")
      .option("--gone <member>", "its host is down or destroyed, and is not read; repeatable", collect)
      .option("--settings-of <member>", "where members have different settings, use those of this one")
      .option("--look", "only show what was found, and the file that would be written")
      .option("-y, --yes", "do not ask");
    underHeading(command, "Certificates of the cluster", () =>
      command
        .option("--cacert <path>", "the members' CA (ETCDCTL_CACERT)")
        .option("--cert <path>", "a client's certificate, or the one that all members share (ETCDCTL_CERT)")
        .option("--key <path>", "its key (ETCDCTL_KEY)")
        .option("--ca-key <path>", "the CA's key, with which new certificates can be made")
        .option("--peer-cacert <path>", "the CA for peers, if it is not that for clients")
        .option("--peer-ca-key <path>", "the key of that CA"),
    );
    declareLogin(command);
    declareSecrets(command, { ca: "use" });
    rarely(command, "--settings-of", "--peer-cacert", "--peer-ca-key");
    examples(command, [
      ["quorate adopt 10.64.3.7 --cacert ca.pem --cert etcd.pem --key etcd-key.pem", "finds the other members itself"],
      ["quorate adopt root@a root@b root@c --cacert ca.pem --ca-key ca-key.pem", "with the CA's key"],
      ["quorate adopt root@node1", "kubeadm's static pods need no certificates"],
      ["sudo quorate adopt", "the member of this machine, which needs no SSH"],
      ["quorate adopt a --look", "changes nothing, writes nothing"],
      ["quorate adopt a --gone b --gone c", "without a quorum; then run `quorate recover`"],
      ["quorate -f prod.yaml adopt a b c --name prod", "with another file and name"],
    ]);
    notes(
      command,
      "No process is stopped or started, now or by the next `quorate up`, until the file asks for something else.",
    );
  },

  async run(session, hosts, options: Options) {
    if (hosts.length === 0 && session.terminal.findsHere !== true)
      throw new QuorateError("E_USAGE", "no host is named, and QUORATE_FIND=off rules out this machine");
    const secrets = secretsOf(session, options);
    const job = jobOptionsOf(session, hosts, options, secrets);
    const adoption = await describeCluster(job);
    const { spec, text, problems } = adoption;
    session.event({ type: "found", ...adoptionJson(adoption) });
    session.print(...adoptionLines(adoption, session.layout));
    if (options.look === true) session.print(text.trimEnd(), "");
    session.note(...problemListLines(problems, session.layout));
    if (problems.some(({ severity }) => severity === "refuse")) return exit.trouble;
    // Later commands refuse certificates that do not fit, so they are checked before anything is written.
    await demandFitTrust(spec, secrets);
    if (options.look === true) return exit.done;
    const question = `Write ${session.file} and take ${spec.name} over as it is?`;
    const code = await followTakeOver(session, adoption, job, () => demandConsent(session, question, options));
    if (code !== exit.done) return code;
    session.event({ type: "adopted", cluster: spec.name, file: resolve(session.terminal.cwd, session.file) });
    session.print(
      "",
      `${session.file} describes ${spec.name}, which quorate manages from now on. Nothing was restarted.`,
    );
    if (problems.some(({ code: one }) => one === "E_ADOPT_UNVERIFIED"))
      session.print(
        `Nothing was repaired: ${quorateText(invocationOf(session), "recover", "--dry-run")} shows what is broken.`,
      );
    return exit.done;
  },
};

/** A flag wins over a variable. */
function jobOptionsOf(session: Session, hosts: readonly string[], options: Options, secrets: Secrets): AdoptOptions {
  const { cwd, env } = session.terminal;
  const warn = (line: string): void => session.warn(`! ${line}`);
  return {
    ...options,
    hosts,
    cacert: options.cacert ?? (env["ETCDCTL_CACERT"] || undefined),
    cert: options.cert ?? (env["ETCDCTL_CERT"] || undefined),
    key: options.key ?? (env["ETCDCTL_KEY"] || undefined),
    ssh: loginOf(session, options),
    reading: { file: session.file, cwd, env },
    warn,
    open: async (spec) => openWorld(await withAccessFlags(session, spec), { ...secrets, warn }),
  };
}

async function followTakeOver(
  session: Session,
  adoption: Adoption,
  { reading, open }: AdoptOptions,
  consent: () => Promise<void>,
): Promise<number> {
  const view = viewOf(session);
  const interrupt = onInterrupt(session);
  try {
    const following = { command: session.command, listen: view.show, signal: interrupt.signal, consent };
    const { plan, report } = await takeOver(adoption, { ...following, reading, open });
    view.end();
    if (report === undefined)
      session.warn(...planLines(plan, { ...session.layout, versionSource: "what the cluster runs" }));
    if (report?.outcome === "done") return exit.done;
    return report?.outcome === "interrupted" ? exit.interrupted : exit.trouble;
  } finally {
    view.end();
    interrupt.release();
  }
}
