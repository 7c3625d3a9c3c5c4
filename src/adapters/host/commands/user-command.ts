/** The command that creates the account of etcd. */
import type { HostAction } from "../action.js";
import type { Command } from "./command.js";
import { quoteAccount, quotePath } from "../quote.js";
import { shellScript } from "../shell-script.js";

export const makeUser = ({ name, group, home }: Extract<HostAction, { do: "make-user" }>): Command => ({
  intent: `make the user ${name}`,
  script: shellScript("host/scripts/make-user.sh", [quoteAccount(name), quoteAccount(group), quotePath(home)]),
});
