/** Files on the operator's machine that the cluster file names. */
import { join } from "node:path";
import { adviceWord } from "../../base/errors/advice.ts";
import { personFile } from "../personal-records.ts";
import { quoted, type Problem, type YamlPath } from "../problem.ts";
import { isShared, writtenTls } from "../resolve/tls.ts";
import type { Candidate } from "../resolve/resolve.ts";
import { operatorPath } from "../file-context.ts";

interface Reference {
  readonly written: string | undefined;
  readonly path: YamlPath;
  readonly folderToo?: boolean;
  /** Only a change needs this file, and checks it then. */
  readonly mayBeAbsent?: boolean;
}

export function references({ file, entries, context, spec }: Candidate): (Problem | undefined)[] {
  const named: Reference[] = [
    { written: file.ssh?.identity, path: ["ssh", "identity"] },
    ...entries.map((entry) => ({ written: entry.ssh?.identity, path: [...entry.at, "ssh", "identity"] })),
    ...tlsReferences(writtenTls(file)),
    { written: file.release?.from, path: ["release", "from"], folderToo: true },
  ];
  const isWithheld = ({ path }: Reference): boolean =>
    /^tls\.(peer-)?ca\.key$/.test(path.join(".")) && context.inspect(join(spec.stateDir, personFile)).kind === "file";
  return named.map((reference) => judge(reference, context, isWithheld));
}

function tlsReferences(tls: ReturnType<typeof writtenTls>): Reference[] {
  if (tls === undefined) return [];
  const pair = (written: { cert: string; key?: string | undefined } | undefined, path: YamlPath): Reference[] => [
    { written: written?.cert, path: [...path, "cert"] },
    { written: written?.key, path: [...path, "key"] },
  ];
  const { ca, certificates = {}, client } = tls;
  // Otherwise quorate connects with the members' key.
  const hasOwnClient = client !== undefined || ca?.key !== undefined;
  const leaves = isShared(certificates)
    ? pair(certificates, ["tls", "certificates"])
    : Object.entries(certificates).flatMap(([name, each]) => pair(each, ["tls", "certificates", name]));
  return [
    ...pair(ca, ["tls", "ca"]),
    ...pair(tls["peer-ca"], ["tls", "peer-ca"]),
    ...leaves.map((leaf) => ({ ...leaf, mayBeAbsent: hasOwnClient && leaf.path.at(-1) === "key" })),
    ...pair(client, ["tls", "client"]),
  ];
}

function judge(
  reference: Reference,
  context: Candidate["context"],
  isWithheld: (missing: Reference) => boolean,
): Problem | undefined {
  const { written, path, folderToo = false, mayBeAbsent = false } = reference;
  if (written === undefined) return undefined;
  const absolute = operatorPath(context, written);
  const state = context.inspect(absolute);
  if (mayBeAbsent && (state.kind === "missing" || state.kind === "unreadable")) return undefined;
  if (state.kind === "missing" && isWithheld(reference)) return undefined;
  const base = {
    code: "E_SPEC_REFERENCE",
    path,
    found: quoted(written),
    expected: folderToo ? "a directory or an archive that can be read" : "a file that can be read",
  } as const;
  const aside = written === absolute ? undefined : "relative paths start in the cluster file's directory";
  if (state.kind === "missing") return { ...base, message: `there is no ${absolute}`, aside, next: "correct the path" };
  if (state.kind === "unreadable")
    return {
      ...base,
      message: `${absolute} cannot be read (${state.why})`,
      next: `let the user ${context.user} read it`,
    };
  if (state.kind === "folder" && !folderToo)
    return {
      ...base,
      message: `${absolute} is a directory`,
      next: "write the path of the file, and not of its directory",
    };
  if (state.worldWritable)
    return {
      ...base,
      message: `${absolute} is writable by everyone`,
      next: `run \`chmod o-w ${adviceWord(absolute)}\` after you have checked its content`,
    };
  return undefined;
}
