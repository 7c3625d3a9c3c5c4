/** The command that creates the account of etcd. */
import type { HostAction } from "../action.ts";
import type { Command } from "./command.ts";
import { quoteAccount, quotePath } from "../quote.ts";
import { shellScript } from "../shell-script.ts";

export const makeUser = ({ name, group, home }: Extract<HostAction, { do: "make-user" }>): Command => ({
  intent: `make the user ${name}`,
  script: shellScript("host/scripts/make-user.sh", [quoteAccount(name), quoteAccount(group), quotePath(home)]),
});
