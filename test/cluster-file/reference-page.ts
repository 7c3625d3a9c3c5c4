/** Renders the reference page of the cluster file from its JSON Schema and an example. */
import { durationForms, sizeForms } from "../../src/cluster-file/quantities.ts";
import type { JsonSchema } from "./json-schema.ts";

/** Text of docs/reference/cluster-file.md. */
export function clusterFileReference(schema: JsonSchema, example: string): string {
  return `${[
    "# The cluster file",
    "`cluster.yaml` says what you want; `quorate up` makes it so.",
    "This page is made from the schema and from the example.",
    "## How values are read",
    forms,
    "## Limits",
    limits,
    "## Example",
    "[`examples/cluster.yaml`](../../examples/cluster.yaml) shows every field in place. Beside it are `local.yaml`,\n`plaintext.yaml` for tests, and this one, `five-behind-a-jump-host.yaml`:",
    `\`\`\`yaml\n${example.trimEnd()}\n\`\`\``,
    "## Fields",
    ...sections(schema, "", new Map()),
  ].join("\n\n")}\n`;
}

const forms = `* Every value is read as it is written: \`3.10\` stays 3.10, \`on\` stays \`on\`. Quotes are needed only where YAML itself
  needs them.
* A field without a value, with \`~\` or with \`null\` is as if it were not there. For a user, a role, a setting or a
  variable of \`service.environment\`, quorate warns about that.
* \`\${NAME}\` is replaced by the environment variable NAME, which has to be set, except in \`backup.ping\`;
  \`$\${NAME}\` stays \`\${NAME}\`.
* Times: ${durationForms}. A year has 365 days.
  Spaces and longer units are fine: \`30min\`, \`6 h\`, \`1h 30m\`, \`7 days\`. Months are refused, and so is \`1M\`, which
  could be a minute or a month.
* Sizes: ${sizeForms}.
  Case and a space do not matter, and \`8Gi\` is \`8GiB\`. A fraction is rounded down to whole bytes. \`8G\` could be
  either and is refused.
* True or false: also \`yes\`, \`no\`, \`on\` and \`off\`, in any case. Only \`tls: off\` turns TLS off; \`tls: false\` is refused.
* A version may have the \`v\` of its tag: \`v3.5.30\`.
* One value may stand in place of a list: \`to: /srv/backups\`. If it has a comma or a space, it could be several values,
  and needs the brackets. A single grant of a role may have spaces.
* A window has days, if not all, and times of the 24-hour clock: \`Sat, Sun 2:00-4:00\`, \`Monday-Friday 22:00-24:00\`. An
  end that is not after the start is on the next day; \`9:00-5:00\` is refused, since it may mean 17:00. When daylight
  saving time skips a whole window, it opens when it would have without the change: 02:00-03:00 becomes 03:00-04:00.
* Files of your own machine are relative to the cluster file; \`~/\` is your home. Paths on hosts are absolute.
* UTF-8, with or without a byte order mark; lines may end with LF, CRLF or CR.
* The members have a short form: \`members: {a: 10.0.0.1, b: 10.0.0.2, c: 10.0.0.3}\`.

With \`hosts: local\` all members live on this machine: addresses default to 127.0.0.1, ports to 2379/2380, 22379/22380,
32379/32380 and so on, and everything is kept below \`state\`.

A member that is known by an IP address binds that address, and loopback for its clients. One that is known by a host
name binds every address of its machine, since etcd binds IP addresses only; \`listen\` says otherwise.

\`ssh.become\` is \`none\` when the login is root and \`sudo\` when it is not. When \`ssh.user\` is not written, the login
is taken to be your own name on this machine; write \`become\` when OpenSSH's configuration says otherwise.

For completion and checks in an editor, put this line on top of your file:
\`# yaml-language-server: $schema=PATH-OF-QUORATE/schema/cluster.schema.json\``;

const limits = `| what | at most |
| --- | --- |
| the cluster file | 1 MiB |
| its values, with aliases written out | 20,000, on 32 levels |
| problems that one run lists | 100 |
| a file of certificates or keys under \`tls\` | 16 MiB |
| an age identity or a signing key | 1 MiB |
| the first line of a password or passphrase file | 1 MiB |

A file's size is checked before it is read. A pipe is read up to the limit.

Certificates and keys are PEM. For DER, PKCS#12, PKCS#7 and base64, the error has the command that converts the file.

A password or passphrase is the first line of its file, without the line end. A byte order mark is part of it. The
password of a user must be UTF-8. In a passphrase, bytes that are not UTF-8 count as U+FFFD, so only quorate, with the
same file, decrypts what it protects.`;

interface Section {
  readonly path: string;
  readonly schema: JsonSchema;
}

/** @param printed the path under which each table was first printed; a repeated table becomes a link to it */
function sections(schema: JsonSchema, path: string, printed: Map<string, string>): string[] {
  const rows = Object.entries(schema.properties ?? {}).map(
    ([name, field]) => `| \`${name}\` | ${kindOf(field)} | ${cell(field.description)} |`,
  );
  // The field's row in the table above has its description.
  const heading = path === "" ? [] : [`### \`${path}\``];
  const table = rows.length === 0 ? [] : [`| field | form | |\n| --- | --- | --- |\n${required(schema, rows)}`];
  const first = printed.get(table.join());
  if (first !== undefined)
    return [...heading, `This has the fields of [\`${first}\`](#${first.replaceAll(/[^\w-]/g, "")}).`];
  if (rows.length > 2) printed.set(table.join(), path);
  const inner = Object.entries(schema.properties ?? {}).flatMap(([name, field]) =>
    below(field, path === "" ? name : `${path}.${name}`),
  );
  return [...heading, ...table, ...inner.flatMap((section) => sections(section.schema, section.path, printed))];
}

const required = (schema: JsonSchema, rows: readonly string[]): string =>
  rows
    .map((row) =>
      schema.required?.some((name) => row.startsWith(`| \`${name}\``)) === true
        ? row.replace("` |", "` (required) |")
        : row,
    )
    .join("\n");

/** The mappings inside a field that have fields, each once. */
function below(field: JsonSchema, path: string): Section[] {
  // They have the fields of members.
  if (path === "heal.spares") return [];
  const branches = field.anyOf ?? [field];
  const direct = branches.filter((branch) => branch.properties !== undefined).map((schema) => ({ path, schema }));
  const listed = branches.flatMap((branch) => (branch.items === undefined ? [] : below(branch.items, `${path}[]`)));
  return [...direct.slice(0, 1), ...listed];
}

function kindOf(field: JsonSchema): string {
  if (field.enum !== undefined)
    return [...new Set(field.enum.map((value) => `\`${String(value).toLowerCase()}\``))].join(", ");
  if (field.const !== undefined) return `\`${field.const}\``;
  const [list, alone] = field.anyOf ?? [];
  if (list?.items !== undefined && alone?.type !== "object") return kindOf(list);
  if (field.anyOf !== undefined) return [...new Set(field.anyOf.map(kindOf))].join(" or ");
  if (field.type === "array") return field.items?.enum === undefined ? "list" : `list of ${kindOf(field.items)}`;
  if (field.type === "object") return "mapping";
  return Array.isArray(field.type) && field.type[1] === "boolean"
    ? "true or false"
    : Array.isArray(field.type) && field.type[1] === "integer"
      ? "number"
      : "text";
}

const cell = (text: string | undefined): string => (text ?? "").replaceAll("|", String.raw`\|`);
