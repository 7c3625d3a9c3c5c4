/** `quorate state rebuild`. */
import { count } from "../../base/errors/count.ts";
import { quorateText } from "../../base/errors/instructions.ts";
import { rebuild } from "../../jobs/state/rebuild.ts";
import { demandConsent } from "../ask.ts";
import { invocationOf } from "../connection/access.ts";
import type { SecretOptions } from "../secrets.ts";
import { exit, type Session } from "../session.ts";
import { contextOf } from "../world.ts";

interface RebuildOptions extends SecretOptions {
  readonly yes?: boolean;
}

export async function run(session: Session, _: readonly string[], options: RebuildOptions): Promise<number> {
  async function consentToKey(cluster: string): Promise<void> {
    session.print(...keyNotice);
    await demandConsent(session, `Rebuild the records of ${cluster} from its hosts?`);
  }
  const context = contextOf(session, options);
  const rebuilt = await rebuild(context, options.yes === true ? {} : { consentToKey });
  const spec = await context.readSpec();
  session.answer(rebuilt);
  session.print(
    `Rebuilt the records of ${spec.name} from ${rebuilt.read.join(", ")}: cluster ${rebuilt.clusterId}, ${count(rebuilt.runs.length, "run")}.`,
  );
  session.note(...rebuilt.unread.map(({ member, why }) => `! ${member} could not be read: ${why}`));
  if (rebuilt.clientOf !== undefined) session.note(...caNotice(session, rebuilt.clientOf));
  session.print(`Run ${quorateText(invocationOf(session), "plan")} to compare with the hosts.`);
  return rebuilt.unread.length === 0 ? exit.done : exit.degraded;
}

const keyNotice = [
  "The certificate and key of one member are copied from its host to this machine, to be used as quorate's client",
  "certificate until the CA is replaced. Nothing on the hosts is changed.",
  "",
];

const caNotice = (session: Session, member: string): string[] => [
  `! The CA's key is lost, so nothing can be signed. quorate connects with the certificate of ${member}.`,
  `! Replace the CA with ${quorateText(invocationOf(session), "certs", "rotate-ca")}. Where etcd's authentication is on, quorate`,
  "! cannot take a backup or change the members until then.",
];
