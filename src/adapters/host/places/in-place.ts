/** What the supervisors share under which a member is repaired in place. Pure; accepts any output. */
import { markerPath, type DataAge, type HostQuestion } from "../host.ts";
import { fieldsOf, type Sections } from "../observe/observe-sections.ts";
import { quotePath } from "../quote.ts";
import type { ScriptCall } from "./controls.ts";

/** The configuration of every such member that runs: whatever its owner has written is right. Journals have this word. */
export const ownersConfig = "kubeadm";

export const dataAgeScript = ({ state, data }: HostQuestion): ScriptCall => ({
  file: "host/places/data-age.sh",
  args: [markerPath(state), data].map(quotePath),
});

export const observedDataAge = (sections: Sections): DataAge => dataAgeIn(fieldsOf(sections.lines("data-age"), " "));

/** @param fields as observe/scripts/lib/data-age.sh prints them */
export const dataAgeIn = (fields: Record<string, string>): DataAge => ({
  dataSince: millisecondsIn(fields["data-since"]),
  isRestored: fields["restored"] === "yes",
  markedAt: millisecondsIn(fields["marked-at"]),
});

/** `stat` prints 0 for a time that it does not know. */
const millisecondsIn = (seconds: string | undefined): number | undefined =>
  /^[1-9]\d{0,11}$/.test(seconds ?? "") ? Number(seconds) * 1_000 : undefined;
