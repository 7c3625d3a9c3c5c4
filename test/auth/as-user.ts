/** Clients of a local cluster that log in as one of its users. */
import { join } from "node:path";
import type { EtcdClient } from "../etcd-client/client.ts";
import type { LocalCluster } from "../harness/local/cluster.ts";
import { execute } from "../lab/execute.ts";
import type { Ended } from "../support/ended.ts";

type As =
  | { readonly user: "root" }
  | { readonly user: string; readonly password: string }
  /** certificate: a folder that `certs issue` created. */
  | { readonly user: string; readonly certificate: string };

function variablesOf(as: As): Record<string, string> {
  if ("password" in as) return { USER: as.user, PASSWORD: as.password };
  if (!("certificate" in as)) return {};
  return { CERT: join(as.certificate, `${as.user}.pem`), KEY: join(as.certificate, `${as.user}-key.pem`) };
}

export const etcdctlAs = async (cluster: LocalCluster, as: As, ...args: readonly string[]): Promise<Ended> =>
  execute(await cluster.etcdctlWords(args, variablesOf(as)));

export const canLogIn = (client: EtcdClient, user: string, password: string): Promise<boolean> =>
  client.auth.authenticate(user, password).then(
    () => true,
    () => false,
  );
