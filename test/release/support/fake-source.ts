/** Fake sources, with given versions or a given error. */
import { QuorateError, type ErrorCode } from "../../../src/base/errors/errors.ts";
import type { Order, Source } from "../../../src/adapters/release/sources/source.ts";
import { putBinaries } from "./folders.ts";

export interface FakeSource extends Source {
  /** Every call, in order. */
  readonly calls: string[];
}

export function fakeSource(
  name: Source["name"],
  versions: readonly string[],
  options: { identity?: string } = {},
): FakeSource {
  const calls: string[] = [];
  return {
    name,
    calls,
    async offers() {
      calls.push("offers");
      return versions;
    },
    async obtain({ version, arch, into }: Order) {
      calls.push(`obtain ${version}`);
      if (!versions.includes(version)) throw new QuorateError("E_RELEASE_UNREACHABLE", `${name} has no ${version}`);
      await putBinaries(into, version, arch);
      return `${name}: a test`;
    },
    ...(options.identity === undefined ? {} : { identity: async () => options.identity }),
  };
}

/** A source that fails every call with this code. */
export function brokenSource(name: Source["name"], code: ErrorCode, message: string): FakeSource {
  const calls: string[] = [];
  const fail = (what: string): never => {
    calls.push(what);
    throw new QuorateError(code, message);
  };
  return { name, calls, offers: async () => fail("offers"), obtain: async () => fail("obtain") };
}
