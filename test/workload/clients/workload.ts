/** The clients of a drill, with connections and credentials of their own. */
import type { WorkloadClient } from "../../../src/jobs/drill/clients/client.ts";
import * as drill from "../../../src/jobs/drill/clients/workload.ts";
import { openClient, type TlsMaterial, type UserCredentials } from "../../etcd-client/client.ts";

export type Workload = drill.Workload;

export interface WorkloadOptions extends Omit<drill.WorkloadOptions, "open"> {
  /** Called for each new connection; undefined: no client certificate. */
  readonly tls?: () => Promise<TlsMaterial | undefined>;
  readonly user?: UserCredentials;
}

const timeouts = { connect: 1_000, keepalive: 2_000, answer: 1_000 };

export function startWorkload({ tls = async () => undefined, user, ...options }: WorkloadOptions): Promise<Workload> {
  const open = (url: string): WorkloadClient => {
    const client = openClient(url, { tls, timeouts, ...(user !== undefined && { user }) });
    return {
      ...client,
      status: (deadline) => client.maintenance.status({ deadline }),
      async members(deadline) {
        const { members } = await client.cluster.list({ linearizable: true }, { deadline });
        return members.map((member) => ({ ...member, clientUrls: member.clientURLs }));
      },
    };
  };
  return drill.startWorkload({ ...options, open });
}
