/** What the causes of a verdict leave open. */
import type { Diagnosis } from "../../web/protocol.ts";
import { t } from "../words.ts";
import { Lines } from "./cause.tsx";
import { Facts, Message, paragraph } from "./layout.tsx";

export function WithoutCause({ lacksCause, next }: { lacksCause: boolean; next: string | undefined }) {
  const facts = { ...(lacksCause && { Cause: t("not known") }), ...(next && { Next: <Message text={next} /> }) };
  return Object.keys(facts).length === 0 ? null : <Facts look="finding" of={facts} />;
}

export function Cautions({ diagnosis }: { diagnosis: Diagnosis | undefined }) {
  const texts = diagnosis?.cautions?.map(({ doNot, why }) => `${doNot}: ${why}`) ?? [];
  return texts.length === 0 ? null : <Facts look="finding" of={{ "Do not": texts.map(paragraph) }} />;
}

export function Remainder({ diagnosis }: { diagnosis: Diagnosis | undefined }) {
  const unexplained = diagnosis?.unexplained ?? [];
  // The verdict names the members that do not answer.
  const notSeen = diagnosis?.notSeen.filter(({ kind }) => kind !== "api") ?? [];
  const facts = {
    ...(unexplained.length > 0 && { Unexplained: <Lines of={unexplained} /> }),
    ...(notSeen.length > 0 && { "Not read": notSeen.map(sourceText).map(paragraph) }),
  };
  return Object.keys(facts).length === 0 ? null : <Facts look="finding" of={facts} />;
}

const sourceText = ({ kind, of, why }: Diagnosis["notSeen"][number]): string =>
  `${kind}${of ? ` of ${of}` : ""}${why ? `: ${why}` : ""}`;
