/**
 * The member marker: a file on the host that records that the member has had data, and how the member was adopted. It
 * lies outside of the data directory: a member that started empty under its old identity would have lost writes that it
 * acknowledged. It also names the disks of the data and the WAL, which `up` and a healing `serve` keep current. An
 * adopted member counts as started by quorate for as long as its marker fits its process, its old unit and the cluster
 * file.
 */
import { parseRecord, recordText } from "../../base/files/record-format.ts";
import type { ServiceFact } from "../../adapters/host/host.ts";
import { historyShape, type StoredHistory } from "../../data/lineage/identity.ts";
import type { Adopted } from "./facts.ts";

export interface MemberMarker {
  readonly member: string;
  readonly clusterId: string;
  /** Mount point of the disk that the data was on; absent in markers of older versions. */
  readonly mount?: string | undefined;
  /** The same for a WAL that has its own directory. */
  readonly walMount?: string | undefined;
  /** Directories with old data that a move could not rename. The member never starts on them. */
  readonly outdated?: readonly string[] | undefined;
  readonly adopted?: AdoptedMarker | undefined;
  /** Only in a cluster of one, where no other member shows that the data was replaced. */
  readonly history?: StoredHistory | undefined;
}

/** What was accepted when the member was adopted. */
export interface AdoptedMarker extends Adopted {
  /** Fingerprint of the process, as in ServiceFact, or `anyProcess`. */
  readonly process: string;
}

/** The member did not serve when it was adopted: whatever its old unit starts is accepted, and compared by settings. */
export const anyProcess = "any";

export const isAcceptedProcess = ({ process }: AdoptedMarker, fingerprint: string | undefined): boolean =>
  process === anyProcess || process === fingerprint;

export const markerText = (marker: MemberMarker): string => recordText("member.json", marker);

/**
 * @returns undefined when the marker is absent or damaged; the write-ahead log is the stronger evidence
 * @throws QuorateError E_RECORD_FORMAT
 */
export function readMarker(text: string | undefined): Omit<MemberMarker, "member"> | undefined {
  if (text === undefined) return undefined;
  const marker = parseRecord("member.json", text).value;
  if (!isMapping(marker) || typeof marker["clusterId"] !== "string") return undefined;
  const { clusterId, adopted, mount, walMount, outdated } = marker;
  const history = historyShape.safeParse(marker["history"]).data;
  return {
    clusterId,
    ...(typeof mount === "string" && { mount }),
    ...(typeof walMount === "string" && { walMount }),
    ...(isTexts(outdated) && { outdated }),
    ...(history !== undefined && { history }),
    adopted: isAdopted(adopted) ? adopted : undefined,
  };
}

/**
 * An adopted process counts as started with the configuration accepted at adoption, until another process replaces it.
 * @param up whether a process runs
 */
export function acceptedIn(
  marker: Omit<MemberMarker, "member"> | undefined,
  { config, fingerprint }: ServiceFact,
  up: boolean,
): { readonly config: string; readonly adopted?: Adopted } {
  const accepted = config === undefined ? marker?.adopted : undefined;
  if (accepted === undefined) return { config: up ? (config ?? "") : "" };
  return {
    config: up && isAcceptedProcess(accepted, fingerprint) ? accepted.config : "",
    adopted: acceptedOf(accepted),
  };
}

export const acceptedOf = ({ unit, config, dropIns }: AdoptedMarker): Adopted => ({
  ...{ unit, config },
  ...(dropIns !== undefined && { dropIns }),
});

const isMapping = (value: unknown): value is Record<string, unknown> => typeof value === "object" && value !== null;

const isAdopted = (value: unknown): value is AdoptedMarker =>
  isMapping(value) &&
  ["process", "unit", "config"].every((key) => typeof value[key] === "string") &&
  (value["dropIns"] === undefined || isTexts(value["dropIns"]));

const isTexts = (value: unknown): value is readonly string[] =>
  Array.isArray(value) && value.every((each) => typeof each === "string");
