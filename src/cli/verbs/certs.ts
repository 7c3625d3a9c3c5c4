/** `quorate certs`: list certificates, issue one for a client, renew the members', rotate the CA. */
import { reasons } from "../../adapters/pki/revocation-record.ts";
import { declareHosts } from "../connection/flags.ts";
import { declareLoggedInput, declareSecrets } from "../secrets.ts";
import { collect, days, declareRevert, examples, loading, type Subcommand, type VerbGroup } from "../verb.ts";

const list: Subcommand = {
  summary: "show all certificates, and when they expire",
  declare(command) {
    command.addOption(command.createOption("-o, --output <format>", "wide: all columns").choices(["wide"]));
    declareHosts(command);
    declareSecrets(command, { ca: "use" });
    examples(command, [
      ["quorate certs -o wide", "on this machine, on the hosts and as served"],
      ["quorate certs --ssh a --ssh b", "of a cluster that others built"],
    ]);
  },
  run: loading(() => import("../certs/list.ts")),
};

const issue: Subcommand = {
  summary: "issue a certificate for a client",
  declare(command) {
    command
      .argument("<name>", "of the client, and by default its common name")
      .option("--common-name <text>", "common name of the new certificate: etcd's user")
      .option("--grant <rights>", "what that user may do, such as 'readwrite /app/*'; repeatable", collect)
      .option("--role <name>", "a role of the cluster file for that user, or root; repeatable", collect)
      .option("--organization <text>", "organization, such as system:masters; repeatable", collect)
      .option("--days <number>", "lifetime; default: as in the cluster file, at most that of the CA", days)
      .option(
        "--out <directory>",
        "where to write ca.pem, NAME.pem and NAME-key.pem; default: the cluster's own directory",
      );
    declareSecrets(command, { ca: "make" });
    examples(command, [
      ["quorate certs issue app --grant 'readwrite /app/*' --out ./app-tls", "for the keys below /app/"],
      ["quorate certs issue backup --role root --out ./backup-tls", "snapshots need the role root"],
    ]);
  },
  run: loading(() => import("../certs/issue.ts")),
};

const csr: Subcommand = {
  summary: "write keys and signing requests for another CA",
  declare(command) {
    command.requiredOption("--out <directory>", "where to write them; keys that are there are kept");
    examples(command, [["quorate certs csr --out requests", "for each member, and for quorate's client"]]);
  },
  run: loading(() => import("../certs/csr.ts")),
};

const revoke: Subcommand = {
  summary: "make every member reject a certificate",
  declare(command) {
    declareRevert(command)
      .argument("<name>", "a client, a member, root, or a serial number")
      .addOption(command.createOption("--reason <word>", "why it is revoked").choices(reasons))
      .option("--accept-downtime", "restart members although the cluster is unavailable meanwhile (one or two members)")
      .option("-y, --yes", "do not ask");
    declareSecrets(command, { ca: "make" });
    declareLoggedInput(command);
    examples(command, [
      ["quorate certs revoke backup", "also ends its connections, by a rolling restart"],
      ["quorate certs revoke 5A3F09C1 --reason superseded", "leaves open connections as they are"],
    ]);
  },
  run: loading(() => import("../certs/revoke.ts")),
};

const renew: Subcommand = {
  summary: "renew the members' certificates, without a restart",
  declare(command) {
    declareRevert(command)
      .argument("[member...]", "default: all")
      .option("--force", "renew certificates that are not due too")
      .option("--ca-key <path>", "with --ssh: a CA's key on this machine; repeatable", collect)
      .option("--also <path>", "with --ssh: another certificate of the CA, as PATH or HOST:PATH; repeatable", collect)
      .option("--dry-run", "with --ssh: only show the plan")
      .option("-y, --yes", "do not ask");
    declareHosts(command);
    declareSecrets(command, { ca: "make" });
    declareLoggedInput(command);
    examples(command, [
      ["quorate certs renew", "those that are due"],
      ["quorate certs renew etcd2 --force", "those of one member, due or not"],
      ["quorate certs renew --ssh a --ssh b", "of a cluster that others built"],
    ]);
  },
  run: loading(() => import("../certs/renew.ts")),
};

const rotateCa: Subcommand = {
  summary: "trust a new CA, issue new certificates, drop the old CA",
  declare(command) {
    declareRevert(command)
      .option("--replace-supplied", "also replace a CA that the cluster file supplies, and edit that file")
      .option("--accept-downtime", "restart members although the cluster is unavailable meanwhile (one or two members)")
      .option("--drop-old-ca", "drop the old CA although clients are known to have certificates of it")
      .option("-y, --yes", "do not ask");
    declareSecrets(command, { ca: "make" });
    declareLoggedInput(command);
    examples(command, [
      ["quorate certs rotate-ca", "also when the CA has expired"],
      ["quorate certs rotate-ca --replace-supplied", "as for an adopted cluster"],
    ]);
  },
  run: loading(() => import("../certs/rotate-ca.ts")),
};

const exportFiles: Subcommand = {
  summary: "write the members' certificates with cfssl's file names",
  declare(command) {
    command.requiredOption("--out <directory>", "where to write them").allowExcessArguments();
    declareSecrets(command, { ca: "make" });
    examples(command, [
      ["quorate certs export --out ./cfssl-names", "ca.pem, and each member's pairs etcd and etcd-peer"],
    ]);
  },
  run: loading(() => import("../certs/export.ts")),
};

export const verb: VerbGroup = {
  declare(command) {
    examples(command, [
      ["quorate certs", "list them"],
      ["quorate certs issue --help", "the options of a subcommand"],
    ]);
  },
  subcommands: { list, issue, csr, revoke, renew, "rotate-ca": rotateCa, export: exportFiles },
  byDefault: "list",
};
