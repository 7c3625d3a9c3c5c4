/** `quorate init`: write a cluster file. */
import { count } from "../../base/errors/count.ts";
import { warningLines } from "../../render/error-text.ts";
import { tutorialVariables } from "../../cluster-file/environment.ts";
import { layouts } from "../../cluster-file/layouts.ts";
import type { Spec } from "../../cluster-file/spec.ts";
import { init, type InitRequest } from "../../jobs/init/init.ts";
import { declareConnection } from "../connection/flags.ts";
import { initConnection } from "../connection/init.ts";
import { declareLogin, loginOf, type LoginOptions } from "../login.ts";
import { exit, type Session } from "../session.ts";
import { collect, examples, numberOf, underHeading, type Verb } from "../verb.ts";
import { createClusterFile, demandNoClusterFile } from "../write-cluster-file.ts";
import { askForCluster } from "../init-questions.ts";
import { isLocalCluster } from "../../cluster-file/local-cluster.ts";
import { quorateText } from "../../base/errors/instructions.ts";
import { invocationOfFile } from "../connection/access.ts";

interface InitOptions extends Omit<InitRequest, "members" | "version" | "ssh" | "tls">, LoginOptions {
  readonly member?: readonly string[];
  readonly etcd?: string;
  readonly tls?: boolean;
}

export const verb: Verb = {
  declare(command) {
    command
      .option("--name <name>", "the cluster's name (default: etcd)")
      .option("--member <name=address>", "a member; repeatable", collect)
      .addOption(
        command
          .createOption("--hosts <where>", "local: processes on this machine; ssh: Linux hosts")
          .choices(["ssh", "local"]),
      )
      .option(
        "--count <number>",
        "members of a local cluster (default: 3)",
        numberOf("1 to 7", (value) => /^[1-7]$/.test(String(value))),
      )
      .option("--etcd <version>", "exact version (default: the newest acceptable one)")
      .option("--release-from <path>", "directory or archive with etcd, for a machine without a network")
      .option("--allow-single", "accept a single member, which tolerates no failure")
      .option("--allow-even", "accept an even number of members, which tolerates no more failures than one fewer")
      .addOption(
        command
          .createOption("--layout <name>", "paths and unit name on the hosts; needs --ca-cert and --ca-key")
          .choices(Object.keys(layouts)),
      );
    underHeading(command, "TLS", () =>
      command
        .option("--ca-cert <path>", "certificate of your CA, which then signs in place of a new one")
        .option("--ca-key <path>", "key of that CA; it goes to no host")
        .option("--no-auth", "no users: every certificate has full access")
        .option("--no-tls", "plaintext; for experiments only"),
    );
    declareLogin(command);
    underHeading(command, "Read the tutorial's files", () =>
      command
        .option("--environment <path>", "an environment.sh with NODE_IPS, ETCD_NODES and the like")
        .option("--ca-csr <path>", "cfssl's ca-csr.json")
        .option("--etcd-csr <path>", "cfssl's etcd-csr.json")
        .option("--ca-config <path>", "cfssl's ca-config.json")
        .option("--profile <name>", "profile of that ca-config.json"),
    );
    declareConnection(command, { hosts: false });
    examples(command, [
      ["quorate init", "asks what it needs to know"],
      ["quorate init --hosts local", "three members on this machine"],
      ["quorate init --member a=10.64.3.7 --member b=10.64.3.8 --member c=10.66.3.86", "three hosts"],
      ["quorate init --endpoints 127.0.0.1:2379", "a running etcd, without its hosts: for serve and schedules"],
      ["quorate init --environment environment.sh --etcd-csr etcd-csr.json", "from the tutorial's own files"],
      ["quorate init --layout tutorial --ca-cert ca.pem --ca-key ca-key.pem", "with the tutorial's paths and CA"],
      ["source environment.sh && quorate init", "from the variables of the calling shell, when they are exported"],
    ]);
  },

  async run(session, _args, options: InitOptions) {
    demandNoClusterFile(session);
    if (Object.keys(session.access).length > 0) return initConnection(session, options);
    const { cwd, env } = session.terminal;
    const { text, spec, warnings } = await init(await requestOf(session, options), { file: session.file, cwd, env });
    createClusterFile(session, text);
    print(session, spec);
    session.note(...warningLines(warnings, session.layout));
    return exit.done;
  },
};

/** Ask for the members when no flag, file or variable names them. */
async function requestOf(session: Session, { member, etcd, tls, ...options }: InitOptions): Promise<InitRequest> {
  const { env, interactive } = session.terminal;
  const request = {
    ...options,
    members: member,
    version: etcd,
    ssh: loginOf(session, options),
    tls: tls === false ? "off" : undefined,
  } as const;
  const named = member !== undefined || options.hosts === "local" || options.environment !== undefined;
  const inEnvironment = tutorialVariables.some((name) => (env[name] ?? "") !== "");
  const ask = !named && !inEnvironment && interactive && !session.json;
  const known = options.layout === undefined ? request : { ...request, hosts: "ssh" as const };
  return ask ? askForCluster(session, known) : request;
}

function print(session: Session, spec: Spec): void {
  const { file, name: cluster, members } = spec;
  session.answer({ file, cluster, members: members.map(({ name, address }) => ({ name, address })) });
  const where = isLocalCluster(spec) ? "on this machine" : "on Linux hosts";
  session.print(
    `Wrote ${session.file}: ${cluster}, ${count(members.length, "member")} ${where}.`,
    `Next: check it, then run ${quorateText(invocationOfFile(session), "plan")} and ${quorateText(invocationOfFile(session), "up")}.`,
  );
}
