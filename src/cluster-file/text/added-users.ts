/** Writes users and roles into the text of a cluster file. Outside of `auth`, no character changes. */
import { isDeepStrictEqual } from "node:util";
import { isMap, isNode, isScalar, isSeq, type Document, type YAMLMap } from "yaml";
import { parseYaml } from "../../base/files/yaml.ts";
import { QuorateErrors } from "../../base/errors/errors.ts";
import { withLineFeeds } from "../../base/files/user-text.ts";
import type { ReadOptions } from "../file-context.ts";
import { parseSpec } from "../load.ts";
import { withAddition, type UserAddition } from "../user-addition.ts";

/** @returns undefined when the file shares these values by anchors, or would not say exactly what was added */
export function textWithUsers(
  text: string,
  options: ReadOptions,
  additions: readonly UserAddition[],
): string | undefined {
  const before = withLineFeeds(text);
  const document = parseYaml(before, { schema: "failsafe" });
  const auth = document.get("auth");
  if (!isMap(auth)) return undefined;
  const place = placeOfAuth(document, before);
  for (const addition of additions) if (!add(document, auth, addition)) return undefined;
  const whole = document.toString({ lineWidth: 0 });
  const section = whole.slice(...placeOfAuth(parseYaml(whole), whole));
  const after = before.slice(0, place[0]) + section + before.slice(place[1]);
  if (!saysTheSame(before, after, options, additions)) return undefined;
  return text.includes("\r\n") ? after.replaceAll("\n", "\r\n") : after;
}

/** From the key `auth` to the end of its value, without the empty lines and comments behind that. */
function placeOfAuth({ contents }: Document, text: string): [from: number, to: number] {
  const pairs = isMap(contents) ? contents.items : [];
  const { key, value } = pairs.find((pair) => isScalar(pair.key) && pair.key.value === "auth") ?? {};
  const from = isNode(key) ? (key.range?.[0] ?? 0) : 0;
  const lines = text.slice(from, isNode(value) ? value.range?.[1] : from).split("\n");
  const last = lines.findLastIndex((line) => !/^\s*(#|$)/.test(line));
  return [from, from + lines.slice(0, last + 1).join("\n").length];
}

/** `${NAME}` would be replaced by a variable. */
const literal = (text: string): string => text.replace(/\$\{[^}]*\}/g, (whole) => `$${whole}`);

function add(document: Document, auth: YAMLMap, { name, roles, newRoles, hasPassword }: UserAddition): boolean {
  const inLine = (value: unknown): unknown => document.createNode(value, { flow: true });
  function mapAt(key: string): unknown {
    if (!auth.has(key) || auth.get(key) === "") auth.set(key, document.createNode({}));
    return auth.get(key);
  }
  for (const [role, grants] of Object.entries(newRoles)) {
    const written = mapAt("roles");
    if (!isMap(written)) return false;
    written.set(role, inLine(grants.map(literal)));
  }
  const users = mapAt("users");
  if (!isMap(users)) return false;
  const user = users.get(name);
  if (user === undefined) {
    users.set(name, inLine({ roles, ...(hasPassword ? { password: "generated" } : { certificate: "true" }) }));
    return true;
  }
  if (!isMap(user)) return false;
  const held = user.get("roles");
  const present = isSeq(held) ? held.toJSON() : typeof held === "string" && held !== "" ? [held] : [];
  user.set("roles", inLine([...new Set([...present, ...roles])]));
  return true;
}

function saysTheSame(before: string, after: string, options: ReadOptions, additions: readonly UserAddition[]): boolean {
  try {
    const spec = parseSpec(before, options);
    const auth = spec.auth && additions.reduce(withAddition, spec.auth);
    return isDeepStrictEqual(parseSpec(after, options), { ...spec, auth });
  } catch (error) {
    if (error instanceof QuorateErrors) return false;
    throw error;
  }
}
