/** `quorate init --endpoints …`: write a connection file. Nothing is dialled, so the cluster may be down. */
import { statSync } from "node:fs";
import { resolve } from "node:path";
import { count } from "../../base/errors/count.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { writeConnection } from "../../cluster-file/connection-file/write.ts";
import type { Connection } from "../../cluster-file/connection.ts";
import { readConnectionText } from "../../cluster-file/load-connection.ts";
import { fitted } from "../../render/wrap.ts";
import { openClusterApi } from "../../world/open.ts";
import { exit, type Session } from "../session.ts";
import { createClusterFile } from "../write-cluster-file.ts";
import { connectionFromFlags } from "./from-flags.ts";
import { flagTarget, targetOfRun } from "./target.ts";
import { flagsInVariables } from "./variables.ts";
import { quorateText } from "../../base/errors/instructions.ts";
import { invocationOfFile } from "./access.ts";

export async function initConnection(
  session: Session,
  options: { readonly name?: string | undefined },
): Promise<number> {
  demandOnlyAccessFlags(session, options);
  const { cwd, env } = session.terminal;
  const passwordFile = passwordFileOf(session);
  const ofFlags = await connectionToWrite(session, options.name, passwordFile);
  const text = writeConnection(ofFlags, passwordFile);
  const { connection } = readConnectionText(text, { file: session.file, cwd, env });
  // This checks the certificates, the key and the password file.
  await (await openClusterApi(connection)).close();
  createClusterFile(session, text);
  print(session, connection);
  return exit.done;
}

async function connectionToWrite(session: Session, name?: string, passwordFile?: string): Promise<Connection> {
  // `--file` names what is written.
  const { kind } = targetOfRun({ ...session, fileFrom: "default" });
  if (kind === "workload") return (await import("./of-workload.ts")).connectionSeeking(session, name, passwordFile);
  if (kind === "this-machine")
    return (await (await import("../here/connection.ts")).connectionHere(session)).connection;
  return (await connectionFromFlags(session, name)).connection;
}

/** Options that are true unless their flag `--no-…` is given. */
const onByDefault: ReadonlySet<string> = new Set(["tls", "auth"]);

function demandOnlyAccessFlags(session: Session, options: object): void {
  const flag = flagTarget(session.access)?.flag;
  if (flag === undefined)
    throw new QuorateError("E_USAGE", "etcdctl's flags describe a running cluster, but none is named", {
      next: "add --endpoints, --preset or --discovery-srv",
    });
  const other = Object.entries(options).find(
    ([name, value]) => name !== "name" && !(name in session.access) && !(onByDefault.has(name) && value === true),
  )?.[0];
  if (other === undefined) return;
  const written = onByDefault.has(other)
    ? `no-${other}`
    : other.replaceAll(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);
  throw new QuorateError(
    "E_USAGE",
    `--${written} is for a cluster that quorate builds, and ${flag} for a running one`,
    {
      next: "leave one of them out",
    },
  );
}

/** @returns an absolute path; undefined without a user */
function passwordFileOf({ access, terminal: { cwd, env } }: Session): string | undefined {
  const { user, passwordFile, authJwtToken } = { ...flagsInVariables(env, access), ...access };
  if (authJwtToken !== undefined && access.user === undefined)
    throw new QuorateError("E_USAGE", "a connection file cannot hold a token", {
      next: "give --user NAME --password-file FILE; or give the token to each command instead",
    });
  if (!user) return undefined;
  const path = passwordFile && resolve(cwd, passwordFile);
  const isPipe = path && statSync(path, { throwIfNoEntry: false })?.isFile() === false;
  if (path && !isPipe && access.password === undefined && !user.includes(":")) return path;
  throw new QuorateError(
    "E_USAGE",
    "a connection file cannot hold a password, only the path of a regular file with it",
    {
      next: "write the password in a file of mode 600, and give --user NAME --password-file FILE",
    },
  );
}

function print(session: Session, { file, name, members, sought }: Connection): void {
  session.answer({ file, cluster: name, endpoints: members.map(({ client }) => client.url) });
  const content =
    sought === undefined ? `${name}, ${count(members.length, "endpoint")}` : "each command finds the members again";
  const lines = [
    `Wrote ${session.file}: ${content}.`,
    `Next: run ${quorateText(invocationOfFile(session), "status")}.`,
  ];
  session.print(...fitted(lines, session.layout.width));
}
