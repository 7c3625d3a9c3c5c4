/** The life of a cluster with one member: records, journals, backups, exports, serve's state, and unfinished runs. */
import { generateX25519Identity, identityToRecipient } from "age-encryption";
import type * as library from "../../../src/index.ts";
import { until } from "../../support/until.ts";
import { ask, tokenIn } from "../../web/served.ts";
import { peerPort } from "../workspace.ts";
import { validity, type Writer } from "./writer.ts";

export const users =
  "auth: { enabled: false, roles: { reader: [read /app/*] }, users: { app: { roles: [reader], password: { file: password } } } }\n";

/** @returns the recipient */
export async function writeIdentity(writer: Writer, path: string): Promise<string> {
  const identity = await generateX25519Identity();
  writer.write(path, `${identity}\n`);
  return identityToRecipient(identity);
}

export async function oneMember(writer: Writer): Promise<void> {
  writer.write("password", "correct horse battery\n");
  // From 0.5.0 on, `init` enables authentication, and that is kept here.
  await writer.init(1, `tls: { revocation: true, ${validity} }\n${writer.isFrom("3c503d9") ? "" : users}`);
  await writer.print("plan");
  writer.keep("planned");

  await writer.must("up", "--yes");
  await writer.markWithKeys(".quorate/trial/members/etcd-0/state", writer.target());
  await writer.must("certs", "issue", "leaked");
  await writer.must("certs", "revoke", "leaked", "--yes");
  await writer.etcdctl("put", "/a", "in the backup");
  const backedUp = await writer.content();
  await printReports(writer);
  writer.keep("running", { content: backedUp });
  if (!writer.isFrom("dc419e5")) return;

  await backUp(writer);
  const archived = await writer.content();
  const session = await signIn(writer);
  writer.keep("backed-up", { backedUp, archived, session });

  // From 0.5.0 on, a serving cluster with an archive is set back only to a named backup.
  const restore = ["restore", ...(writer.isFrom("3c503d9") ? ["proven"] : []), "--yes"];
  await writer.killAfter("exchange-data", ...restore);
  writer.keep("restore-killed", { restore, backedUp, before: archived });

  for (const [first, branch] of Object.entries(branches)) {
    for (const work of writer.isFrom(first) ? branch : []) {
      await writer.rewind("running");
      await work(writer);
    }
  }
}

/** By the first release that has them. Each begins at the stage `running`. */
const branches = {
  "3ee41af": [connect],
  "1b0bec2": [rotateCa, addUnexpected],
  "5bd26f2": [saveHistory],
  f9c5b45: [exportClients],
};

async function printReports(writer: Writer): Promise<void> {
  const { runs } = JSON.parse(await writer.must("log", "--json")) as { runs: { run: string }[] };
  await writer.print("log", "log --hosts", `log ${runs.map(({ run }) => run).sort()[0]}`, "certs");
  await writer.print("health", "hash-check", "status", "unlock", "export etcdctl", "explain E_LOCKED");
  await writer.print("health --file absent.yaml");
}

async function backUp(writer: Writer): Promise<void> {
  await writer.must("backup");
  await writer.etcdctl("put", "/b", "in the archive");
  await writer.must("archive", "--once");
  await writer.etcdctl("del", "/a");
  await writer.etcdctl("put", "/c", "in a second segment");
  await writer.must("archive", "--once");
  await writer.must("export", "keys", "--out", "keys.jsonl");
  await writer.must("state", "export", "state.age", "--recipient", await writeIdentity(writer, "identity"));
  if (writer.isFrom("5bd26f2")) await writer.must("restore", "latest", "--rehearse");
  await writer.print("backups");
}

function signIn(writer: Writer): Promise<string> {
  return writer.whileServing(async (url) => {
    const signedIn = await ask(`${url}/api/sign-in`, { body: { token: tokenIn(writer.folder, "operator") } });
    // Only the active process saves its state.
    await until(async () => /^quorate_serve_active\{.*\} 1$/m.test((await ask(`${url}/metrics`)).text), 120_000);
    return (JSON.parse(signedIn.text) as { session: string }).session;
  });
}

async function connect(writer: Writer): Promise<void> {
  await writer.must("init", "--file", "connection.yaml", "--name", "linked", ...writer.target());
  await writer.must("backup", "--file", "connection.yaml", "--no-verify");
  writer.keep("connected");
  if (!writer.isFrom("f310340")) return;
  await writer.must("backup", "--no-verify", ...writer.target(), "--vault", writer.at("elsewhere"));
  writer.keep("backed-up-elsewhere");
}

async function rotateCa(writer: Writer): Promise<void> {
  await writer.killAfter("trust-cas", "certs", "rotate-ca", "--yes");
  await writer.killAfter("adopt-ca", "up", "--yes", "--accept-downtime");
  writer.keep("rotation-killed");
}

async function addUnexpected(writer: Writer): Promise<void> {
  const peerUrl = `https://127.0.0.1:${peerPort(9)}`;
  await writer.etcdctl("member", "add", "odd", "--learner", `--peer-urls=${peerUrl}`);
  await writer.quorate("stop", "--yes");
  // Only an adoption records these names, and that needs hosts.
  const { openWorld, loadSpec } = await writer.import<typeof library>("index.js");
  const world = await openWorld(await loadSpec(writer.at("cluster.yaml")));
  const pem = writer.read(".quorate/trial/members/etcd-0/certificates/trial/live/peer.pem");
  await world.authority.memory!.recordPeer("etcd-0", pem).finally(() => world.close());
  writer.keep("stopped", { peerUrl });
}

async function saveHistory(writer: Writer): Promise<void> {
  for (const key of ["/app/a", "/app/b"]) await writer.etcdctl("put", key, "saved");
  // After a restore from a file, neither a WAL nor a backup has the value.
  await writer.etcdctl("snapshot", "save", writer.at("saved.db"));
  await writer.must("restore", "--snapshot", "saved.db", "--yes");
  writer.remove("saved.db");
  await writer.etcdctl("del", "--prefix", "/app/");
  const undelete = writer.isFrom("3c503d9") ? ["keys", "undelete"] : ["restore", "--into-live", "--before-deletion"];
  await writer.must(...undelete, "--prefix", "/app/", "--dry-run");
  writer.keep("history-saved");
}

async function exportClients(writer: Writer): Promise<void> {
  await writer.must("export", "flannel", "--out", "flannel", "--host-dir", "/srv/flannel");
  await writer.must("export", "patroni", "--out", "patroni", "--scope", "orders");
  await writer.must("export", "patroni", "--forget");
  writer.keep("exported");
}
