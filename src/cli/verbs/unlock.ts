/** `quorate unlock`: show who holds the cluster's lock, and release it. */
import { quorateText } from "../../base/errors/instructions.ts";
import { lockHolders, unlock } from "../../jobs/unlock/unlock.ts";
import type { HeldLock } from "../../jobs/run/locking.ts";
import { demandConsent } from "../ask.ts";
import { invocationOf } from "../connection/access.ts";
import { declareSecrets, type SecretOptions } from "../secrets.ts";
import { exit } from "../session.ts";
import { examples, notes, type Verb } from "../verb.ts";
import { contextOf } from "../world.ts";

interface UnlockOptions extends SecretOptions {
  readonly steal?: boolean;
  readonly yes?: boolean;
}

export const verb: Verb = {
  declare(command) {
    command
      .option("--steal", "abort the holder's run on the hosts and release the lock")
      .option("-y, --yes", "do not ask");
    declareSecrets(command);
    examples(command, [
      ["quorate unlock", "show who holds the lock"],
      ["quorate unlock --steal", "when the holder hangs and cannot be reached"],
    ]);
    notes(command, "The lock ends with the connection of the process that holds it, however that process ends.");
  },

  async run(session, _args, options: UnlockOptions) {
    const context = contextOf(session, options);
    const print = (held: readonly HeldLock[]): void =>
      session.print(...(held.length === 0 ? ["No run holds the lock."] : held.map(formatHolder)));
    if (options.steal !== true) {
      const holders = await lockHolders(context);
      session.answer({ locked: holders.length > 0, holders });
      print(holders);
      return exit.done;
    }
    const ended = await unlock(context, {
      onEvent: (event) => event.type === "lock-holders" && print(event.holders),
      confirm: ({ text }) => demandConsent(session, text, options).then(() => true),
    });
    if (ended.length === 0) return exit.done;
    session.answer({ locked: false, ended });
    session.print(
      `The lock is free. ${quorateText(invocationOf(session), "plan")} shows what the aborted run left to do.`,
    );
    return exit.done;
  },
};

const formatHolder = ({ member, holder: { operator, machine, pid, command, since } }: HeldLock): string =>
  `${member}: ${operator} on ${machine} (pid ${pid}) since ${since}: ${command}`;
