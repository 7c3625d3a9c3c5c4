import { resolve } from "node:path";
import { issueClient, type ClientRequest, type IssuedClient } from "../../adapters/pki/issue-client.js";
import { demandNotKept } from "../../platforms/of-cluster.js";
import { demandTls } from "../check-options.js";
import type { Context } from "../context.js";
import { quorateText } from "../../base/errors/instructions.js";

export interface IssueOptions extends ClientRequest {
  /** The client's name in the records. */
  readonly name: string;
}

/** Issue a client certificate. */
export async function issueCertificate(context: Context, { name, ...request }: IssueOptions): Promise<IssuedClient> {
  const spec = await context.readSpec();
  demandNotKept(spec, "clients");
  demandTls(spec, context.file);
  const { passphrase, warn } = context.options;
  const out = request.out && resolve(context.cwd, request.out);
  const issued = await issueClient(spec, name, { ...request, out }, { passphrase, warn });
  if (issued.isOfOldCa === true)
    warn?.(
      `this certificate is of the old CA, since not every member trusts the new one yet; run ${quorateText(spec, "up")}, and then issue it again`,
    );
  return issued;
}
