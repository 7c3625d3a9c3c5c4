/** `quorate unlock`: show who holds the cluster's lock, and release it. */
import { lockHolders, stealLock, type HeldLock } from "../../use-cases/change/locking.js";
import { demandConsent } from "../ask.js";
import { declareSecrets, type SecretOptions } from "../secrets.js";
import { exit } from "../session.js";
import { examples, notes, type Verb } from "../verb.js";
import { inWorld } from "../world.js";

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
    return inWorld(session, options, async (spec, world) => {
      const held = await lockHolders(spec, world);
      if (options.steal !== true) session.answer({ locked: held.length > 0, holders: held });
      session.print(...(held.length === 0 ? ["No run holds the lock."] : held.map(formatHolder)));
      if (held.length === 0 || options.steal !== true) return exit.done;
      await demandConsent(session, "Abort this run and release the lock?", options);
      await stealLock(world, held);
      session.answer({ locked: false, ended: held });
      session.print("The lock is free. `quorate plan` shows what the aborted run left to do.");
      return exit.done;
    });
  },
};

const formatHolder = ({ member, holder: { operator, machine, pid, command, since } }: HeldLock): string =>
  `${member}: ${operator} on ${machine} (pid ${pid}) since ${since}: ${command}`;
