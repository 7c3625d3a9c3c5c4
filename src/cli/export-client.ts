/** `quorate export kubeadm`, `kube-apiserver`, `flannel` and `patroni`. */
import { basename, join, posix, relative } from "node:path";
import { exportClient, forgetExport } from "../jobs/export/client.ts";
import { writeFlannelNetwork } from "../jobs/export/flannel-network.ts";
import type { Context } from "../jobs/connect/context.ts";
import { hanging } from "../render/wrap.ts";
import type { ClientName } from "../cluster-file/clients/client-kind.ts";
import type { ClientExport, ExportedClient } from "../jobs/export/clients/client-request.ts";
import { followChange } from "./follow-change.ts";
import { printDone } from "./print-result.ts";
import type { SecretOptions } from "./secrets.ts";
import { exit, type Session } from "./session.ts";
import type { ChangeOptions } from "./verb.ts";
import { contextOf } from "./world.ts";

interface ClientOptions extends SecretOptions, ChangeOptions, Partial<Omit<ClientExport, "client">> {
  readonly forget?: boolean;
  readonly writeNetwork?: boolean;
  readonly replaceNetwork?: boolean;
}

const uses: Readonly<Record<ClientName, (file: string) => string>> = {
  kubeadm: (file) => `Merge ${basename(file)} into the file for kubeadm's --config.`,
  "kube-apiserver": (file) => `In the unit, set EnvironmentFile=${file}, and add $KUBE_ETCD_ARGS to ExecStart.`,
  flannel: (file) => `In flanneld's unit, set EnvironmentFile=${file}.`,
  patroni: (file) => `Merge ${basename(file)} into Patroni's configuration. Patroni's user must own the directory.`,
};

export async function run(session: Session, client: ClientName, options: ClientOptions): Promise<number> {
  const context = contextOf(session, options);
  const { out } = options;
  if (options.forget === true) {
    const forgotten = await forgetExport(context, { ...options, client });
    session.answer({ type: "export-forgotten", clients: forgotten });
    session.print(...forgotten.map((name) => `Forgot ${name}. Its credentials stay valid.`));
    return exit.done;
  }
  const writes = client === "flannel" && (options.writeNetwork === true || options.replaceNetwork === true);
  const exported = await exportClient(context, { ...options, client });
  if (writes) session.event({ type: "exported", ...exported });
  else session.answer(exported);
  const shown = (path: string): string => (out === undefined ? relative(context.cwd, path) : join(out, basename(path)));
  session.print(...exported.files.map(shown));
  printAdvice(session, client, exported);
  const code = exported.isUserPending === true ? exit.degraded : exit.done;
  if (writes) return (await writeNetwork(session, context, options)) || code;
  if (client === "flannel") session.note("flanneld waits for its network in etcd; --write-network writes it.");
  return code;
}

function printAdvice(session: Session, client: ClientName, exported: ExportedClient): void {
  const { files, hostDir, authLines, warnings } = exported;
  const { width } = session.layout;
  for (const warning of warnings) session.warn(...hanging("! ", warning, width));
  if (authLines.length > 0)
    session.warn(
      "! before authentication is enabled, write these lines, and export again:",
      ...authLines.map((line) => `  ${line}`),
    );
  const use = uses[client](posix.join(hostDir, basename(files[0] ?? "")));
  session.note("", ...hanging("", `Copy the directory to ${hostDir} on each host of this client. ${use}`, width));
}

async function writeNetwork(session: Session, context: Context, options: ClientOptions): Promise<number> {
  const following = followChange(session, context, options);
  const result = await writeFlannelNetwork(context, {
    ...following,
    replace: options.replaceNetwork,
    onNetwork: ({ key, value }) => session.print("", key, `  ${value}`, ""),
  });
  return printDone(session, result, `The network is written to ${result.plan.cluster}.`);
}
