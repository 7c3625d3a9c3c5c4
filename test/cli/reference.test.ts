/** docs/reference/cli.md is generated from the help: `npx vitest run --project unit test/cli/reference.test.ts -u`. */
import { expect, it } from "vitest";
import { commonOptions } from "../../src/cli/parser/overview.ts";
import { headings } from "../../src/cli/verb.ts";
import { verbs } from "../../src/cli/verbs.ts";
import { quorate } from "./memory-terminal.ts";

const preface = `# The command line

This page has what \`quorate COMMAND --help-all\` prints. The [shared options](#shared-options) stand once, at its end.

Options of every command, before or after it:

${commonOptions.map(([flags, text]) => `* \`${flags}\`: ${text}`).join("\n")}

Options may stand before or after a subcommand. Only those marked "repeatable" take several values; any other is refused
when it is given twice with different values.

| environment variable | meaning |
|---|---|
| \`QUORATE_FILE\` | the cluster file, when \`--file\` is not given |
| \`ETCDCTL_ENDPOINTS\` and etcdctl's others | [the cluster and the credentials](../connect.md), without a cluster file |
| \`QUORATE_HELPER_IMAGE\` | as \`--helper-image\`: [the image that reaches a volume](../containers.md#the-helper) |
| \`QUORATE_FIND\` | \`off\`: never [look for etcd on this machine](../connect.md#on-the-members-machine) |
| \`QUORATE_PASSWORD_FILE\` | file with the password of etcd's user |
| \`XDG_STATE_HOME\` | has the records of clusters without a file, in \`quorate\`; default: \`~/.local/state\` |
| \`QUORATE_CACHE\` | directory for fetched binaries and compiled code; default: \`quorate\` in \`XDG_CACHE_HOME\`, or \`~/.cache/quorate\` |
| \`QUORATE_SUDO_PASSWORD_FILE\` | file with the password for sudo on the hosts |
| \`QUORATE_PASSPHRASE_FILE\` | file with the passphrase of the CA's key |
| \`QUORATE_SIGNING_KEY_FILE\` | file with the Ed25519 key that signs backups |
| \`QUORATE_BACKUP_PASSPHRASE_FILE\` | file with the passphrase of backups |
| \`QUORATE_BACKUP_PING\` | the URL of \`backup.ping\` in a cluster file that has come back from a backup |
| \`QUORATE_SSH_CONFIG\` | an OpenSSH configuration file to use instead of \`~/.ssh/config\` |
| \`HTTP_PROXY\`, \`HTTPS_PROXY\`, \`NO_PROXY\` | a proxy for downloads and webhooks, and the hosts to reach without it; also in lower case |
| \`COLUMNS\` | the width of output that goes to no terminal; default: 80 |
| \`NO_COLOR\`, \`FORCE_COLOR\` | never, or always, use colour; without them it is used on terminals |

| exit code | meaning |
|---|---|
| 0 | done, or nothing to do |
| 1 | failed; the reason is on standard error, or on standard output with \`--json\` |
| 2 | there are differences: \`plan\` has changes, or \`keys diff\` found keys that differ |
| 3 | done in part, or something needs attention: a host was unreachable, a backup is not in every location or is overdue, hashes differ, there is advice to follow, a drill is inconclusive; the help of a command has its own cases |
| 130 | interrupted by Ctrl-C; the next run continues |

Programs read standard output. With \`--json\`, a command prints one JSON value. Commands that change the cluster (\`up\`,
\`upgrade\`, \`undo\`, \`adopt\`, \`restart\`, \`stop\`, \`destroy\`, \`compact\`, \`defrag\`, \`recover-space\`, \`rebuild\`,
\`recover\`, \`restore\`, \`drill\`, \`migrate\`,
\`certs renew\`, \`certs revoke\`, \`certs rotate-ca\`), \`doctor --fix\`, \`log RUN\` and \`health --watch\` print one value per
line, each an event with a \`type\`. \`logs --follow\` and the lists of \`keys\` also print one value per line.
An error that ends a command is a value with \`problems\` and without \`type\`.
Numbers of 64 bits are strings. Warnings and unhealthy members are on standard error.

[The schema](../../schema/output.schema.json) describes these values. Every one has \`"format": 1\`; the number is
raised when a field is renamed, removed or means something else. New fields may come without that.
`;

const groupsOf = async (...call: string[]) => (await quorate([...call, "--help-all"])).out.trimEnd().split("\n\n");
const headingOf = (group: string) => group.slice(0, group.indexOf(":\n"));
const block = (groups: readonly string[]) => `\`\`\`text\n${groups.join("\n\n")}\n\`\`\`\n`;

const ofConnect = (await groupsOf("connect")).filter((group) => group.includes(":\n  -"));
const secretHeadings: readonly string[] = [headings.backups, headings.passwords];
const shared = [
  ...ofConnect,
  ...(await groupsOf("restore")).filter((group) => secretHeadings.includes(headingOf(group))),
];
const leftOut = [...shared.map(headingOf), "Global Options", "Commands"];

async function helpOf(...call: string[]): Promise<string> {
  const groups = await groupsOf(...call);
  const own = groups
    .filter((group) => !leftOut.includes(headingOf(group)))
    .map((group) => group.replace(/\n {2}-h, --help .*/, ""));
  const flags = groups.join("\n").match(/(?<=^ {2})--(?:endpoints|ssh|kube|container|vault)(?= )/gm) ?? [];
  const others = flags.filter((flag) => !own.join("\n").includes(`\n  ${flag} `));
  return block([
    ...own.filter((group) => group !== "Options:"),
    ...(others.length > 0 ? [`Also: ${others.join(", ")}`] : []),
  ]);
}

it("docs/reference/cli.md is up to date with the help", async () => {
  const sections: string[] = [];
  for (const { name, alias, load } of verbs) {
    sections.push(`## ${alias === undefined ? name : `${name}, ${alias}`}\n\n${await helpOf(name)}`);
    const { verb } = await load();
    for (const subcommand of Object.keys("subcommands" in verb ? verb.subcommands : {}))
      sections.push(`### ${name} ${subcommand}\n\n${await helpOf(name, subcommand)}`);
  }
  sections.push(`## Shared options\n\n\`--help-all\` shows which of these a command takes.\n\n${block(shared)}`);
  await expect(`${preface}\n${sections.join("\n")}`).toMatchFileSnapshot("../../docs/reference/cli.md");
});
