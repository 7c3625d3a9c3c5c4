import { withMember } from "../observe/facts.ts";
import type { StepBase, StepKind } from "./step.ts";

/**
 * Write the CA's certificate to `paths.ca-copy`, where no file is. Other programs come to rely on it, so it is a file
 * and no link, and no step changes or removes it.
 */
export interface CopyCa extends StepBase<"copy-ca"> {
  readonly path: string;
  /** CAs by fingerprint, sorted. */
  readonly cas: readonly string[];
}

export const copyCa: StepKind<CopyCa, string> = {
  kind: "copy-ca",
  risk: "none",
  actsOn: "host",
  timeoutMs: 20_000,
  title: ({ path }) => `write the CA's certificate to ${path}`,
  effect: ({ member, path }, now) =>
    withMember(now, member, { taken: [...new Set([...(now.members[member]?.taken ?? []), path])].toSorted() }),
  prefetch: ({ cas }, { world }) => world.authority.bundle(cas),
  run: ({ member, path }, { world }, pem) =>
    world.host(member).act([{ do: "add-file", path, mode: "0644", bytes: new TextEncoder().encode(pem) }]),
};
