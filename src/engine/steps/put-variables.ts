/** Writes the files of a unit's secret variables. A step has only their paths, and the values come from the spec. */
import { dirname } from "node:path";
import type { HostAction, Owner } from "../../adapters/host/host.ts";
import type { Spec } from "../../cluster-file/spec.ts";
import { assignmentOf, type VariableFile } from "../observe/secret-variables.ts";
import { putText } from "./put-text.ts";

export interface WithVariables {
  /** Absent when the unit reads none. */
  readonly variableFiles?: readonly VariableFile[] | undefined;
}

export function putVariables({ variableFiles = [], owner, group }: WithVariables & Owner, spec: Spec): HostAction[] {
  const folders = new Set(variableFiles.map(({ path }) => dirname(path)));
  return [
    ...[...folders].map((path): HostAction => ({ do: "make-directory", path, mode: "0700", owner, group })),
    ...variableFiles.map(({ name, path }) =>
      putText({ path, mode: "0600", owner, group, text: assignmentOf(spec, name), isSecret: true }),
    ),
  ];
}
