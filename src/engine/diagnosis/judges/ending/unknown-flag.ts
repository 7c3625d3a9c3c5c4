/** What the table of flags says about one that an etcd does not have. It exits before it logs its version. */
import { namesText } from "../../../../base/errors/advice.ts";
import { gateOfFlag } from "../../../../cluster-file/flags/gates.ts";
import { everyFlag, linesWith } from "../../../../cluster-file/flags/lines.ts";
import { replacedFlagOf } from "../../../../cluster-file/flags/renamed.ts";
import { nearest } from "../../../../cluster-file/text/nearest.ts";

/** @returns a line of evidence; none for a word that is like no flag */
export function aboutUnknownFlag(flag: string): string[] {
  const versions = linesWith(flag);
  if (versions.length === 0) {
    const meant = nearest(flag, everyFlag);
    return meant === undefined ? [] : [`etcd 3.4 to 3.7 have no --${flag}; the nearest flag is --${meant}`];
  }
  const other = otherSpelling(flag);
  const ofOther = other === undefined ? [] : linesWith(other.flag).filter((one) => !versions.includes(one));
  const instead =
    other === undefined || ofOther.length === 0 ? "" : `; in ${namesText(ofOther)}, it is --${other.written}`;
  return [`--${flag} is a flag of etcd ${namesText(versions)}${instead}`];
}

function otherSpelling(flag: string): { readonly flag: string; readonly written: string } | undefined {
  const gate = gateOfFlag(flag);
  if (gate !== undefined) return { flag: "feature-gates", written: `feature-gates=${gate}=true or =false` };
  const replaced = replacedFlagOf(flag, "true");
  if (replaced !== undefined) return { flag: replaced.name, written: replaced.name };
  const renamed = flag.startsWith("experimental-") ? flag.replace(/^experimental-/, "") : `experimental-${flag}`;
  return everyFlag.includes(renamed) ? { flag: renamed, written: renamed } : undefined;
}
