import type { Json } from "./json.ts";

export interface FieldChange {
  /** As in `spec.containers[name=web].image`. */
  readonly path: string;
  /** undefined: the field is absent. */
  readonly before: Json | undefined;
  readonly after: Json | undefined;
}

export interface ObjectChanges {
  /** Without `metadata.managedFields`. */
  readonly fields: readonly FieldChange[];
  /** Why fields could not be compared. */
  readonly problem: string | undefined;
}
