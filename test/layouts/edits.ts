/** Reads the edits that quorate prints, and makes them in a file's text, as a person with an editor would. */

export type Edit =
  | { readonly kind: "delete-link"; readonly path: string }
  | { readonly kind: "change"; readonly path: string; readonly change: (text: string) => string };

/** An edit is in no known form, or cannot be made as printed. */
export class WrongEdit extends Error {}

const escaped = (text: string): string => text.replaceAll(/[$()*+.?[\\\]^{|}]/g, String.raw`\$&`);

function isInComment(text: string, position: number): boolean {
  return /^\s*[#;]/.test(text.slice(text.lastIndexOf("\n", position) + 1, position + 1));
}

/** Replaces each match outside of comments. @throws WrongEdit if there is none */
function replaced(text: string, pattern: string, what: string, by: (groups: string[]) => string): string {
  const matches = [...text.matchAll(new RegExp(pattern, "gm"))].filter(
    (match) => !isInComment(text, match.index + match[0].length - 1),
  );
  if (matches.length === 0) throw new WrongEdit(`the file has no ${what}`);
  return matches.reduceRight(
    (sofar, match) => sofar.slice(0, match.index) + by(match.slice(1)) + sofar.slice(match.index + match[0].length),
    text,
  );
}

const gap = String.raw`(?:[ \t]|\\\n)`;
const restOfLine = String.raw`(?:\\\n|[^\n])*`;
const flagPattern = (flag: string): string =>
  String.raw`(?<=^|[\s"'=])--?${escaped(flag.replace(/^-+/, ""))}(?:=|${gap}+)`;
const valuePattern = String.raw`(?:"[^"\s]*"|'[^'\s]*'|[^\s"'\\]+)`;

const deleteFlag = (text: string, flag: string): string =>
  replaced(text, `${gap}*${flagPattern(flag)}${valuePattern}`, flag, () => "");

const setFlag = (text: string, flag: string, value: string): string =>
  replaced(text, `(${flagPattern(flag)})${valuePattern}`, flag, ([name]) => `${name}${value}`);

function setVariable(text: string, name: string, value: string): string {
  const inQuotes = String.raw`(Environment=.*"${name}=)[^"]*`;
  const plain = String.raw`((?:^|Environment=|[ \t])${name}=)("[^"]*"|'[^']*'|\S*)`;
  return replaced(text, `${inQuotes}|${plain}`, name, ([quotedName, plainName, old = ""]) => {
    if (quotedName !== undefined) return `${quotedName}${value}`;
    const quote = /^["']/.test(value) ? "" : (/^["']/.exec(old)?.[0] ?? "");
    return `${plainName}${quote}${value}${quote}`;
  });
}

function addToService(text: string, line: string): string {
  const section = String.raw`^\[Service\](?:\n+[^\[\n].*)*`;
  return replaced(text, `(${section})`, "[Service]", ([lines]) => `${lines}\n${line}`);
}

/** The word goes to the end of the command, which for `sh -c` is inside the quotes. */
function addToCommand(text: string, word: string, program: string): string {
  const begin = /^ExecStart=/m.test(text) ? String.raw`ExecStart=\S` : String.raw`.*\b${escaped(program)}(?=\s)`;
  return replaced(text, `^(${begin}${restOfLine})`, `command that starts ${program}`, ([command = ""]) =>
    / -c '/.test(command) ? `${command.slice(0, -1)} ${word}'` : `${command} ${word}`,
  );
}

function deleteDependency(text: string, unit: string, key: string): string {
  const pattern = String.raw`^${key}=((?:.* )?)${escaped(unit)}((?: .*)?)\n`;
  return replaced(text, pattern, `${unit} in ${key}=`, ([before, after]) => {
    const others = `${before}${after}`.trim().replaceAll(/ +/g, " ");
    return others === "" ? "" : `${key}=${others}\n`;
  });
}

type Change = (text: string, ...parts: string[]) => string;

const changes: readonly (readonly [RegExp, Change])[] = [
  [/^add this line at the end of \[Service\]: (EnvironmentFile=\S+)$/, addToService],
  [/^add (\$KUBE_ETCD_ARGS) to the command that starts (kube-apiserver)$/, addToCommand],
  [
    /^delete these flags with their values: (--[\w-]+(?:, --[\w-]+)*)$/,
    (text, flags) => flags.split(", ").reduce(deleteFlag, text),
  ],
  [/^set (--[\w-]+)=(.*)$/, setFlag],
  [/^set (\w+)=(.*)$/, setVariable],
  [/^delete (\S+) from (Requires|BindsTo|Requisite|PartOf)=$/, deleteDependency],
];

/** @throws WrongEdit */
export function editOf(line: string): Edit {
  const link = /^delete the link (\/\S+)$/.exec(line)?.[1];
  if (link !== undefined) return { kind: "delete-link", path: link };
  const [, path = "", what = ""] = /^in (\/\S+), (.*)$/.exec(line) ?? [];
  for (const [form, change] of changes) {
    const parts = form.exec(what)?.slice(1);
    if (parts !== undefined) return { kind: "change", path, change: (text) => change(text, ...parts) };
  }
  throw new WrongEdit("it is in no known form");
}

/** The release f9c5b456 names no file. @returns its lines in today's forms */
export function fromFirstForms(lines: readonly string[], startFile: string): string[] {
  return lines
    .filter((line) => !line.startsWith("below the line with "))
    .map((line) =>
      line
        .replace(/^(?=EnvironmentFile=)/, `in ${startFile}, add this line at the end of [Service]: `)
        .replace(/^in ExecStart: (\S+)$/, `in ${startFile}, add $1 to the command that starts kube-apiserver`)
        .replace(/^not in ExecStart: /, `in ${startFile}, delete these flags with their values: `),
    );
}
