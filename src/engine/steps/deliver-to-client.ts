/** Writes the files of an update on a client's host, after it has kept the old ones. */
import type { ClientProcess, Host, HostAction, Route } from "../../adapters/host/host.ts";
import type { ClientIssuer } from "../../adapters/pki/client-issuer.ts";
import { QuorateError, invariant } from "../../base/errors/errors.ts";
import { addressIn } from "../../cluster-file/any-address.ts";
import { clientNamed, type ListedClient } from "../../cluster-file/clients/listed-client.ts";
import { readApiServerManifest, withEtcdFlags } from "../observe/clients/api-server-manifest.ts";
import { etcdFlagsIn } from "../observe/clients/etcd-flags.ts";
import { listedClientsOf, readClientProcess } from "../observe/clients/observe-client.ts";
import { equal } from "../observe/facts.ts";
import { putText, type TextFile } from "./put-text.ts";
import type { StepContext } from "./step.ts";
import type { ClientUpdate } from "./update-client.ts";

const ofRoot = { mode: "0644", owner: "0", group: "0" };

/** @param manifest its path on the host */
export const pathsWrittenBy = (step: ClientUpdate, manifest: string | undefined): string[] => [
  ...(step.settings === undefined ? [] : [step.paths.settings]),
  ...(step.writesCas ? [step.paths.ca] : []),
  ...(step.user === undefined ? [] : [step.paths.key, step.paths.cert]),
  ...(step.editsManifest && manifest !== undefined ? [manifest] : []),
];

/** @param then follow in the same burst @throws QuorateError E_CLIENT_ROUTE, E_CHANGED, and errors of the host */
export async function deliverToClient(
  step: ClientUpdate,
  { spec, world }: StepContext,
  then: readonly HostAction[],
): Promise<void> {
  const client = clientNamed(spec, step.member);
  const host = listedClientsOf(world).hostOf(client);
  const [process] = await Promise.all([readClientProcess(client, { spec, world }), demandRoutes(step, host)]);
  const { paths, settings } = step;
  // The settings come first, since they show that the other files are quorate's.
  const files: TextFile[] = settings === undefined ? [] : [{ ...ofRoot, path: paths.settings, text: settings.text }];
  if (step.writesCas) files.push({ ...ofRoot, path: paths.ca, text: (await world.authority.trusted()) ?? "" });
  const ofClient = { ...ofRoot, owner: process.unit?.user ?? ofRoot.owner };
  if (step.user !== undefined && step.keepsKey === true) {
    const text = await forKeyOn(host, { ...client, user: step.user }, listedClientsOf(world));
    files.push({ ...ofClient, path: paths.cert, text });
  } else if (step.user !== undefined) {
    const { cert, key } = await listedClientsOf(world).pairFor({ ...client, user: step.user });
    files.push({ ...ofClient, path: paths.key, mode: "0600", text: key.reveal(), isSecret: true });
    files.push({ ...ofClient, path: paths.cert, text: cert });
  }
  if (step.editsManifest) files.push(editedManifest(step, process));
  const keep = { do: "keep-client-files", client, paths: pathsWrittenBy(step, process.pod?.manifest.path) } as const;
  await host.act([keep, ...files.map(putText), ...then]);
}

/** @returns a new certificate for the key on the client's host, in PEM */
async function forKeyOn(host: Host, client: ListedClient, issuer: ClientIssuer): Promise<string> {
  invariant(issuer.certificateFor !== undefined, "a client's key can be certified again");
  const { cert } = client.paths;
  let present = "";
  await host.act([
    { do: "observe-client-files", paths: [cert], answer: (found) => (present = found[cert]?.certificates ?? "") },
  ]);
  return issuer.certificateFor(client, present);
}

function editedManifest({ member, flags }: ClientUpdate, { pod }: ClientProcess): TextFile {
  const present = pod && etcdFlagsIn("kubeadm", readApiServerManifest(pod.manifest.text).words);
  const text = pod && flags && equal(present, flags.from) ? withEtcdFlags(pod.manifest.text, flags.to) : undefined;
  if (pod === undefined || text === undefined)
    throw new QuorateError("E_CHANGED", `the manifest of ${member} has changed since the plan was made`);
  return { ...pod.manifest, text };
}

async function demandRoutes({ member, probes }: ClientUpdate, host: Host): Promise<void> {
  if (probes.length === 0) return;
  const targets = probes.map(addressIn).map(({ host: address, port }) => ({ address, port }));
  let routes: readonly Route[] = [];
  await host.act([{ do: "probe-routes", targets, connects: true, answer: (found) => (routes = found) }]);
  const closed = routes.flatMap(({ connection = "open" }, index) =>
    connection === "open" ? [] : [`${probes[index]} (${connection})`],
  );
  if (closed.length > 0)
    throw new QuorateError("E_CLIENT_ROUTE", `${member} cannot connect to ${closed.join(", ")}, and was not changed`);
}
