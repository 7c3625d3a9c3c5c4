/** The content of a cluster file before it is written as text. */
import type { ClusterFile } from "./shape/schema.ts";

/** The shape of the cluster file, with every value as text. */
export type Draft = ClusterFile;
export type DraftMember = Extract<Draft["members"], readonly unknown[]>[number];
export type DraftTls = Exclude<NonNullable<Draft["tls"]>, string>;
