/** Facts under their earlier names. */
import type { Facts, MemberFacts, TriState } from "../../engine/observe/facts.js";
import { addAliases, fieldsOf, type Aliases, type Presence } from "./aliases.js";

interface FactsNames {
  /** @deprecated Use `found.accepted`. */
  readonly accepted?: string | undefined;
  /** @deprecated Use `found.shown`. */
  readonly shown?: string | undefined;
  /** @deprecated Use `found.alone`. */
  readonly alone?: string | undefined;
  /** @deprecated Use `found.comparedFor`. */
  readonly comparedFor?: string | undefined;
  /** @deprecated Use `found.forgotten`. */
  readonly forgotten?: readonly string[] | undefined;
  /** @deprecated Use `found.withoutV2`. */
  readonly withoutV2?: readonly string[] | undefined;
}

interface MemberNames {
  /** @deprecated Use `membership`. */
  readonly place: "wanted" | "former" | "stranger";
  /** @deprecated Use `reachable`. */
  readonly reach: TriState;
  /** @deprecated Use `trustedCas`. */
  readonly roots?: string | undefined;
  /** @deprecated Use `marker`. */
  readonly mark: TriState;
  /** @deprecated Use `belowQuota`. */
  readonly roomy?: TriState | undefined;
  /** @deprecated Use `listedPeerUrl`. */
  readonly listedAt: string;
}

export type AliasedMemberFacts<P extends Presence> = MemberFacts & Aliases<MemberNames, P>;

export interface AliasedFacts<P extends Presence> extends Facts, FactsNames {
  readonly members: Readonly<Record<string, AliasedMemberFacts<P>>>;
}

const places = { desired: "wanted", former: "former", unexpected: "stranger" } as const;

function factsNames({ found = {} }: Facts): FactsNames {
  const { accepted, shown, alone, comparedFor, forgotten, withoutV2 } = found;
  return { accepted, shown, alone, comparedFor, forgotten, withoutV2 };
}

const memberNames = (member: MemberFacts): MemberNames => ({
  place: places[member.membership],
  reach: member.reachable,
  roots: member.trustedCas,
  mark: member.marker,
  roomy: member.belowQuota,
  listedAt: member.listedPeerUrl,
});

export function addFactsAliases(facts: Facts): void {
  addAliases(facts, factsNames(facts));
  for (const member of Object.values(facts.members)) addAliases(member, memberNames(member));
}

const factsFields =
  "formed alarms downgrade trusted signing accepted shown comparedFor forgotten withoutV2 alone saved compactedTo defragmented auth".split(
    " ",
  );
const memberFields = [
  ..."place reach arch user directories releases trust roots list unit enabled process config adopted data".split(" "),
  ..."mark peer serving version storage caughtUp fragmented roomy corrupt leader learner listed listedAt".split(" "),
];

/** `before` and `after` of `--json`. Facts from a journal may have the earlier names already. */
export function factsJson(facts: Facts): object {
  const members = Object.entries(facts.members).map(([name, member]) => {
    const fields = fieldsOf({ ...memberNames(member), ...member }, memberFields);
    return [name, { ...fields, issuer: earlierIssuer(member.issuer) }];
  });
  return { ...fieldsOf({ ...factsNames(facts), ...facts }, factsFields), members: Object.fromEntries(members) };
}

export const earlierIssuer = (issuer: string | undefined): string | undefined =>
  issuer === "desired" ? "wanted" : issuer;
