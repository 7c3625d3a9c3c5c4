/** A field without a value counts as absent. Where the operator chose the key, that is seldom what was meant. */
import { pathText, type Problem, type YamlPath } from "../problem.ts";

/** By the path of the mapping: what a key in it names. */
const named: ReadonlyMap<string, string> = new Map([
  ["auth.users", "user"],
  ["auth.roles", "role"],
  ["etcd.settings", "setting"],
  ["service.environment", "variable"],
]);

/** @param paths of the keys without a value */
export function valuelessWarnings(paths: readonly YamlPath[]): Problem[] {
  return paths.flatMap((path): Problem[] => {
    const kind = named.get(pathText(path.slice(0, -1)));
    if (kind === undefined) return [];
    return [
      {
        code: "E_SPEC_MISSING",
        severity: "warning",
        path,
        atKey: true,
        message: `the ${kind} \`${String(path.at(-1))}\` has no value, so the file is read as if it did not name it`,
        next: "write a value, or remove the line",
      },
    ];
  });
}
