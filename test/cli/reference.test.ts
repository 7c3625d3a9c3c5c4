/** docs/reference/cli.md is generated from the help: `npx vitest run --project unit test/cli/reference.test.ts -u`. */
import { expect, it } from "vitest";
import { commonOptions } from "../../src/cli/parser/overview.js";
import { verbs } from "../../src/cli/verbs.js";
import { subcommandsOf } from "./calls.js";
import { quorate } from "./memory-terminal.js";

const preface = `# The command line

\`quorate VERB [options]\`. This page is what \`quorate help VERB\` prints, verb by verb; a test keeps it so.

Options of every verb, before or after it:

${commonOptions.map(([flags, text]) => `* \`${flags}\`: ${text}`).join("\n")}

Options may stand before or after a subcommand. Only those marked "repeatable" take several values; any other is refused
when it is given twice with different values.

| environment variable | meaning |
|---|---|
| \`QUORATE_FILE\` | the cluster file, when \`--file\` is not given |
| \`ETCDCTL_ENDPOINTS\` and etcdctl's others | [the cluster and the login](../guides/any-etcd.md), without a cluster file |
| \`QUORATE_HELPER_IMAGE\` | as \`--helper-image\`: [the image that reaches a volume](containers.md#the-helper) |
| \`QUORATE_FIND\` | \`off\`: never [look for etcd on this machine](connections.md#this-machine) |
| \`QUORATE_PASSWORD_FILE\` | file with the password of etcd's user |
| \`XDG_STATE_HOME\` | has the records of clusters without a file, in \`quorate\`; default: \`~/.local/state\` |
| \`QUORATE_CACHE\` | directory for binaries that were fetched; default: \`quorate\` in \`XDG_CACHE_HOME\`, or \`~/.cache/quorate\` |
| \`QUORATE_SUDO_PASSWORD_FILE\` | file with the password for sudo on the hosts |
| \`QUORATE_PASSPHRASE_FILE\` | file with the passphrase of the CA's key |
| \`QUORATE_SIGNING_KEY_FILE\` | file with the Ed25519 key that signs backups |
| \`QUORATE_BACKUP_PASSPHRASE_FILE\` | file with the passphrase of backups |
| \`QUORATE_SSH_CONFIG\` | an OpenSSH configuration file to use instead of \`~/.ssh/config\` |
| \`HTTP_PROXY\`, \`HTTPS_PROXY\`, \`NO_PROXY\` | a proxy for downloads and webhooks, and the hosts to reach without it; also in lower case |
| \`COLUMNS\` | the width of output that goes to no terminal; default: 80 |
| \`NO_COLOR\`, \`FORCE_COLOR\` | never, or always, use colour; without them it is used on terminals |

| exit code | meaning |
|---|---|
| 0 | done, or nothing to do |
| 1 | failed; the reason is on standard error, or on standard output with \`--json\` |
| 2 | there are differences: \`plan\` has changes, or \`backup diff\` found keys that differ |
| 3 | done in part, or something needs attention: a host was unreachable, a backup is not in every vault or is overdue, hashes differ, there is advice to follow, a drill is inconclusive; the help of a verb has its own cases |
| 130 | interrupted by Ctrl-C; the next run continues |

Programs read standard output. With \`--json\`, a verb prints one JSON value. Verbs that change the cluster (\`up\`,
\`upgrade\`, \`undo\`, \`adopt\`, \`restart\`, \`stop\`, \`destroy\`, \`compact\`, \`defrag\`, \`recover-space\`, \`rebuild\`,
\`certs renew\`, \`certs revoke\`, \`certs rotate-ca\`), \`doctor --fix\`, \`log RUN\` and \`health --watch\` print one value per
line, each an event with a \`type\`. An error that ends a verb is a value with \`problems\` and without \`type\`.
Numbers of 64 bits are strings. Warnings and unhealthy members are on standard error.

[The schema](../../schema/output.schema.json) describes these values, verb by verb. Every one has \`"format": 1\`; the number is
raised when a field is renamed, removed or means something else. New fields may come without that.
`;

async function helpOf(...call: string[]): Promise<string> {
  const { out } = await quorate([...call, "--help"]);
  const own = out.replace(/\nGlobal Options:\n(?: {2}.*\n| {4,}.*\n)*/, "");
  return `\`\`\`text\n${own.trimEnd()}\n\`\`\`\n`;
}

it("docs/reference/cli.md is up to date with the help", async () => {
  const sections: string[] = [];
  for (const { name, alias } of verbs) {
    sections.push(`## ${alias === undefined ? name : `${name}, ${alias}`}\n\n${await helpOf(name)}`);
    for (const subcommand of await subcommandsOf(name))
      sections.push(`### ${name} ${subcommand}\n\n${await helpOf(name, subcommand)}`);
  }
  await expect(`${preface}\n${sections.join("\n")}`).toMatchFileSnapshot("../../docs/reference/cli.md");
});
