/** Reads the shared records from the hosts, and stores them there. No failure of this stops a command. */
import { join } from "node:path";
import type { RecordContent } from "../../adapters/host/host.ts";
import type { HostCopy, SharedRecords } from "../../adapters/records/shared/shared-records.ts";
import { namesText } from "../../base/errors/advice.ts";
import { awaitedLater } from "../../base/files/write-stream.ts";
import { within } from "../../base/time/within.ts";
import type { MemberSpec, Spec } from "../../cluster-file/spec.ts";
import type { World } from "../../world/world.ts";
import { trustPaths } from "../observe/question.ts";
import { stateOwnerOf } from "../plan/desired.ts";
import { putText } from "../steps/put-text.ts";

export interface RecordsSite {
  readonly spec: Spec;
  readonly world: Pick<World, "host" | "shared">;
}

export const sharedPath = ({ paths }: MemberSpec): string => join(paths.state, "shared.json");

/** A host reads no larger record. */
const mostBytes = 8 << 20;

const membersNamed = ({ members }: Spec, names: readonly string[] | undefined): MemberSpec[] =>
  members.filter(({ name }) => names?.includes(name) ?? true);

/** The copies of the hosts that answer, in one round trip each. @param names of the members; by default, all */
export async function readCopies(
  { spec, world }: RecordsSite,
  names?: readonly string[],
  waitMs?: number,
): Promise<HostCopy[]> {
  async function read(member: MemberSpec): Promise<HostCopy> {
    const { texts, list } = trustPaths(spec, member);
    let contents: readonly RecordContent[] = [];
    const paths = [sharedPath(member), ...(spec.tls === undefined ? [] : [texts.ca, list])];
    await world.host(member.name).act([{ do: "read-records", paths, answer: (found) => (contents = found) }]);
    const [records = "absent", cas = "absent", crl = "absent"] = contents;
    return { member: member.name, records, cas, crl };
  }
  const reading = membersNamed(spec, names).map((member) => read(member).catch(() => undefined));
  const copies = await Promise.all(
    waitMs === undefined ? reading : reading.map((one) => within(waitMs, one, undefined)),
  );
  return copies.filter((copy) => copy !== undefined);
}

/**
 * Brings this machine's records up to date. It writes nothing on the hosts.
 * @returns whether a record has changed on which a plan may rest
 */
export async function pullRecords(site: RecordsSite, names?: readonly string[], waitMs?: number): Promise<boolean> {
  const { shared } = site.world;
  // Records that cannot be read are reported by the command that needs them.
  if (shared === undefined || !(await shared.areKept().catch(() => false))) return false;
  return shared.take(await readCopies(site, names, waitMs)).catch((error: unknown) => {
    warnOf(shared, "this machine's records could not be brought up to date", error);
    return false;
  });
}

/** One host that answers is enough, as a rule. */
const briefMs = 2_000;

/** For a command that must not wait for a host which hangs. */
export const pullRecordsBriefly = (site: RecordsSite): Promise<boolean> => pullRecords(site, undefined, briefMs);

/** Reads beside the pull, which so costs no round trip, and once more if the records have changed meanwhile. */
export async function withCurrentRecords<T>(site: RecordsSite, read: () => Promise<T>): Promise<T> {
  if (site.world.shared === undefined) return read();
  const first = awaitedLater(read());
  const [hasChanged] = await Promise.all([pullRecords(site), Promise.allSettled([first])]);
  return hasChanged ? read() : first;
}

/**
 * Stores on the hosts what they lack. The caller holds their lock, and has pulled since it took it.
 */
export async function pushRecords({ spec, world }: RecordsSite, locked: readonly string[]): Promise<void> {
  const { shared } = world;
  if (shared === undefined) return;
  try {
    const { members, text } = await shared.outgoing();
    const behind = membersNamed(spec, members).filter(({ name }) => locked.includes(name));
    if (behind.length > 0 && Buffer.byteLength(text) > mostBytes)
      return shared.warn("the shared records were not stored, since they are larger than 8 MiB");
    const outcomes = await Promise.allSettled(
      behind.map((member) =>
        world.host(member.name).act([putText({ path: sharedPath(member), mode: "0600", text, ...stateOwnerOf(spec) })]),
      ),
    );
    const missed = behind.filter((_member, index) => outcomes[index]?.status === "rejected");
    // The other hosts have them, and the run reports what is wrong with this one.
    if (missed.length > 0 && missed.length === locked.length)
      shared.warn(`the shared records could not be stored on ${namesText(missed.map(({ name }) => name))}`);
  } catch (error) {
    warnOf(shared, "the shared records could not be stored", error);
  }
}

function warnOf(shared: SharedRecords, what: string, error: unknown): void {
  shared.warn(`${what}: ${error instanceof Error ? error.message : String(error)}`);
}
