/** `quorate certs`: list certificates, issue one for a client, renew the members', rotate the CA. */
import { resolve } from "node:path";
import { QuorateError } from "../../base/errors/errors.js";
import { reasons, type Reason } from "../../adapters/pki/revocation-record.js";
import { certsTable } from "../../render/certs-table.js";
import { collectCertificates } from "../../use-cases/certificates/certificates.js";
import { declareSecrets, secretsOf, type SecretOptions } from "../secrets.js";
import { exit, type Session } from "../session.js";
import { collect, examples, numberOf, type Verb } from "../verb.js";
import { inCluster, inWorld, specOf } from "../world.js";
import type { Spec } from "../../cluster-file/spec.js";
import { problemLines } from "../../render/error-text.js";
import { whileLocked } from "../../use-cases/change/locking.js";
import { revoke } from "../../use-cases/certificates/revoke.js";
import type { PlanOptions } from "../../use-cases/change/survey.js";
import type { World } from "../../world/world.js";
import { demandConsent } from "../ask.js";
import { planAndApply } from "../plan-and-apply.js";
import { runUpkeep } from "../upkeep-verb.js";

interface CertsOptions extends RevokeOptions {
  readonly commonName?: string;
  readonly days?: number;
  readonly organization?: readonly string[];
  readonly out?: string;
  readonly output?: "wide";
}

const actions = ["issue", "revoke", "renew", "rotate-ca", "export"] as const;

export const verb: Verb = {
  declare(command) {
    command
      .addArgument(command.createArgument("[action]", "default: list all certificates").choices(actions))
      .argument(
        "[names...]",
        "a new client (its common name by default), members to renew, or a name or serial to revoke",
      )
      .addOption(command.createOption("-o, --output <format>", "wide: all columns").choices(["wide"]))
      .option("--common-name <text>", "common name of the new certificate: etcd's user")
      .option("--organization <text>", "organization, such as system:masters; repeatable", collect)
      .option(
        "--days <number>",
        "lifetime; default: as in the cluster file, at most that of the CA",
        numberOf("a whole number above 0", (value) => Number.isInteger(value) && value > 0),
      )
      .option("--out <folder>", "where to write ca.pem, NAME.pem and NAME-key.pem; default: the cluster's own folder")
      .option("--force", "renew certificates that are not due too")
      .addOption(command.createOption("--reason <word>", "why it is revoked").choices(reasons))
      .option("--drop-old-ca", "drop the old CA although clients are known to have certificates of it")
      .option("-y, --yes", "do not ask");
    declareSecrets(command, { ca: "make" });
    examples(command, [
      ["quorate certs", "on this machine, on the hosts and as served"],
      ["quorate certs issue backup --out ./backup-tls", "a client certificate for the etcd user backup"],
      ["quorate certs revoke backup --reason key-compromise", "every member rejects it from its next handshake on"],
      ["quorate certs renew", "the members' certificates that are due, without a restart"],
      ["quorate certs renew etcd2 --force", "those of one member, due or not"],
      ["quorate certs rotate-ca", "trust a new CA, issue new certificates, then drop the old CA"],
      ["quorate certs export --out ./cfssl-names", "ca.pem and the pairs etcd and etcd-peer of each member"],
    ]);
  },

  async run(session, [action, ...names], options: CertsOptions) {
    const [name, ...more] = names;
    if (action === undefined) return show(session, options);
    if (action === "renew") return renew(session, names, options);
    if (action === "rotate-ca" && name === undefined) return rotateCa(session, options);
    if (action === "revoke" && name !== undefined && more.length === 0)
      return revokeCertificate(session, name, options);
    if (action === "issue" && name !== undefined && more.length === 0) return issue(session, name, options);
    if (action === "export" && options.out !== undefined) return exportNames(session, options.out, options);
    throw new QuorateError("E_USAGE", `wrong arguments for \`certs ${action}\``, {
      expected:
        "`certs issue NAME`, `certs revoke NAME|SERIAL`, `certs renew [MEMBER…]`, `certs rotate-ca` or `certs export --out FOLDER`",
    });
  },
};

async function show(session: Session, options: CertsOptions): Promise<number> {
  return inWorld(session, options, async (spec, world) => {
    if (spec.tls === undefined) {
      session.answer({ cluster: spec.name, certificates: [], remarks: ["this cluster has no TLS"] });
      session.print(`${spec.name} has no TLS, so it has no certificates.`);
      return exit.done;
    }
    const found = await collectCertificates(spec, world);
    session.answer({ cluster: spec.name, certificates: found.rows, remarks: found.remarks });
    session.print(...certsTable(found, session.layout, options.output === "wide"));
    return found.rows.some(({ daysLeft, chain }) => daysLeft < 0 || chain === undefined) ? exit.trouble : exit.done;
  });
}

async function issue(session: Session, name: string, options: CertsOptions): Promise<number> {
  const { issueClient } = await import("../../adapters/pki/issue-client.js");
  const spec = await specOf(session);
  demandTls(session, spec);
  const request = {
    ...{ commonName: options.commonName, days: options.days, organizations: options.organization },
    out: options.out && resolve(session.terminal.cwd, options.out),
  };
  const { passphrase } = secretsOf(session, options);
  const issued = await issueClient(spec, name, request, { passphrase, warn: (line) => session.warn(`! ${line}`) });
  session.answer({ name, commonName: issued.commonName, files: issued.files });
  session.print(
    `Issued for ${issued.commonName}:`,
    ...Object.entries(issued.files).map(([what, path]) => `  ${what.padEnd(5)} ${path}`),
  );
  return exit.done;
}

async function exportNames(session: Session, out: string, options: CertsOptions): Promise<number> {
  const { exportCfsslNames } = await import("../../adapters/pki/export-files.js");
  return inWorld(session, options, async (spec, world) => {
    const members = spec.members.map(({ name }) => name);
    const files = await exportCfsslNames(world.authority, members, resolve(session.terminal.cwd, out));
    session.answer({ files });
    session.print(...files);
    return exit.done;
  });
}

interface CertsChangeOptions extends SecretOptions {
  readonly yes?: boolean;
  readonly force?: boolean;
  readonly dropOldCa?: boolean;
}

/** @param named names of members; all members when empty */
async function renew(session: Session, named: readonly string[], options: CertsChangeOptions): Promise<number> {
  const spec = await specOf(session);
  demandTls(session, spec);
  const members = named.length > 0 ? named : spec.members.map(({ name }) => name);
  const force = options.force === true ? { renew: { members, before: Date.now() } } : {};
  const consent = (cluster: string): string => `Renew these certificates of ${cluster}? Nothing is restarted.`;
  return runUpkeep(session, { ...options, ...force, judge: true }, { goal: "renewed", only: members, consent });
}

/** Create the next CA first: the world that is opened after that takes the newest CA as the desired one. */
async function rotateCa(session: Session, options: CertsChangeOptions): Promise<number> {
  const spec = await specOf(session, { warn: true });
  demandTls(session, spec);
  const { expired } = await inCluster(session, (_, { authority }) => authority.trustAnchors());
  const how =
    expired !== undefined
      ? "restart all members at once, since the old CA has expired"
      : "change to it in two rolling restarts";
  await demandConsent(session, `Create a new CA for ${spec.name}, and ${how}?`, options);
  const { passphrase } = secretsOf(session, options);
  const { makeNextCa } = await import("../../adapters/pki/next-ca.js");
  const made = await inWorld(session, { ...options, spec }, (_, world) =>
    whileLocked(spec, world, "quorate certs rotate-ca", () =>
      makeNextCa(spec, { passphrase, warn: (line) => session.warn(`! ${line}`) }),
    ),
  );
  session.print(made ? `Created a new CA for ${spec.name}.` : `Continuing the CA rotation of ${spec.name}.`, "");
  return inWorld(session, { ...options, judge: true, spec }, (_, world) =>
    applyTrust(session, spec, world, options, { dropOldCa: options.dropOldCa ?? false }),
  );
}

interface RevokeOptions extends CertsChangeOptions {
  readonly reason?: Reason;
}

/** Revoke a certificate, and update every member's CRL. @param what name of a client or member, `root`, or a serial */
const revokeCertificate = (session: Session, what: string, options: RevokeOptions): Promise<number> =>
  inWorld(session, { ...options, judge: true }, async (spec, world) => {
    demandTls(session, spec);
    await demandConsent(session, `Revoke ${what}? This cannot be undone.`, options);
    const { passphrase } = secretsOf(session, options);
    const { reason = "unspecified" } = options;
    const { added, already, unknown } = await revoke(spec, world, what, { reason, passphrase });
    if (unknown) session.warn("! no certificate with this serial is in the records; it is added to the CRL anyway");
    session.print(
      ...added.map(({ name, serial }) => `Revoked: ${name}, serial ${serial}.`),
      ...already.map(({ name, serial, at }) => `Revoked before, on ${at.slice(0, 10)}: ${name}, serial ${serial}.`),
      "",
    );
    return applyTrust(session, spec, world, options);
  });

/** Plan, ask and apply what follows from a change of CAs or revocations. */
async function applyTrust(
  session: Session,
  spec: Spec,
  world: World,
  options: { readonly yes?: boolean },
  planning: PlanOptions = {},
): Promise<number> {
  const { code, plan } = await planAndApply(session, spec, world, {
    ...{ goal: "running", planning },
    consent: ({ cluster }) => demandConsent(session, `Apply this plan to cluster "${cluster}"?`, options),
  });
  if (code === exit.degraded)
    session.note(...plan.problems.flatMap((problem) => problemLines(problem, session.layout)));
  return code;
}

function demandTls(session: Session, spec: Spec): void {
  if (spec.tls === undefined)
    throw new QuorateError("E_USAGE", `${spec.name} has no TLS, so it has no certificates`, { where: session.file });
}
