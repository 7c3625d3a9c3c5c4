/** `quorate certs revoke NAME|SERIAL`. */
import type { Person } from "../../adapters/pki/authority.ts";
import { quorateText } from "../../base/errors/instructions.ts";
import type { Spec } from "../../cluster-file/spec.ts";
import type { JobEvent } from "../../jobs/events.ts";
import { revokeCertificate, type RevokeOptions } from "../../jobs/certs/revoke.ts";
import { problemLines } from "../../render/error-text.ts";
import { fitted } from "../../render/wrap.ts";
import { followChange } from "../follow-change.ts";
import type { SecretOptions } from "../secrets.ts";
import type { Session } from "../session.ts";
import type { ChangeOptions } from "../verb.ts";
import { contextOf } from "../world.ts";
import { printTrustProblems } from "./trust-problems.ts";

export async function run(
  session: Session,
  [certificate = ""]: readonly string[],
  options: SecretOptions & ChangeOptions & Pick<RevokeOptions, "reason" | "acceptDowntime">,
): Promise<number> {
  const context = contextOf(session, options);
  const people: Person[] = [];
  function onEvent(event: JobEvent): void {
    if (event.type === "revoked") people.push(...(event.people ?? []));
    print(session, event);
  }
  const following = followChange(session, context, { ...options, onEvent });
  const { reason, acceptDowntime } = options;
  const warn = (line: string): void => session.warn(...fitted([`! ${line}`], session.layout.width));
  const result = await revokeCertificate(
    { ...context, options: { ...context.options, warn } },
    { ...following, certificate, reason, acceptDowntime },
  );
  const unrevoked = result.problems.filter(({ code }) => code === "E_REVOKE_NEEDED" || code === "E_STILL_CONNECTED");
  session.warn(...unrevoked.flatMap((problem) => ["", ...problemLines(problem, session.layout)]));
  if (result.outcome === "done" && unrevoked.length === 0)
    session.print(
      "",
      ...(reason === "superseded"
        ? [
            "Every member has the CRL that lists it, and refuses its new connections.",
            "Open ones may stay. To end them, leave out `--reason superseded`.",
          ]
        : ["The revocation is in force: every member has the CRL that lists it.", "Its connections have ended."]),
    );
  const spec = await context.readSpec();
  session.warn(
    ...fitted(
      people.flatMap((person) => remainsOf(spec, person)),
      session.layout.width,
    ),
  );
  return printTrustProblems(session, result);
}

function remainsOf(spec: Spec, { name, hasCaKey }: Person): string[] {
  const rotation = quorateText(
    spec,
    "certs",
    "rotate-ca",
    ...(spec.tls?.ca.kind === "given" ? ["--replace-supplied"] : []),
  );
  return [
    ...(hasCaKey ? [`! ${name} has the CA's key, and can issue new certificates: change the CA with ${rotation}`] : []),
    `! ${name} keeps any SSH login to the hosts, where the members' keys are: remove it`,
    `! ${name} keeps the key that signs backups: take away any access to the backup locations`,
  ];
}

function print(session: Session, event: JobEvent): void {
  if (event.type !== "revoked") return;
  const { added, already, unknown } = event.revocation;
  if (unknown) session.warn("! no certificate with this serial is in the records; it is added to the CRL anyway");
  session.print(
    ...added.map(({ name, serial }) => `Revoked: ${name}, serial ${serial}.`),
    ...already.map(({ name, serial, at }) => `Revoked before, on ${at.slice(0, 10)}: ${name}, serial ${serial}.`),
    "",
  );
}
