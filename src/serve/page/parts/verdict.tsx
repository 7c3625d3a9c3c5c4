/** What is wrong and why, as `quorate status` and `quorate doctor` say it. Nothing for a cluster without a fault. */
import type { Diagnosis } from "../../web/protocol.js";
import type { ViewProps } from "../views/view.js";
import { t, type Word } from "../words.js";
import { CauseFacts, Lines } from "./cause.js";
import { Facts, Message } from "./layout.js";
import { Notice } from "./status.js";

const impacts = { down: "critical", member: "warning", slow: "slow", risk: "at risk", note: "note" } as const;

export function Verdict({ cluster, live }: Omit<ViewProps, "item">) {
  const { health, verdict, members } = cluster;
  const diagnosis = live.examination?.diagnosis ?? cluster.diagnosis;
  const findings = diagnosis?.findings ?? [];
  if (verdict === undefined || (health === "healthy" && findings.length === 0 && diagnosis?.state !== "not-known"))
    return null;
  const causes = diagnosis === undefined ? verdict.causes : [...findings, ...diagnosis.obstacles];
  const isAiling = health === "healthy" || members.some(({ healthy, readOnly }) => healthy === false && !readOnly);
  const state: Word = health === "healthy" ? impacts[findings[0]?.impact ?? "member"] : health;
  return (
    <Notice is={state} message={health === "healthy" ? (diagnosis?.summary ?? "") : verdict.summary}>
      {causes.map((cause) => (
        <CauseFacts cause={cause} />
      ))}
      <Remainder
        diagnosis={diagnosis}
        lacksCause={causes.length === 0 && isAiling}
        next={causes.length === 0 || diagnosis?.unexplained.length ? verdict.next : undefined}
      />
    </Notice>
  );
}

function Remainder(props: { diagnosis: Diagnosis | undefined; lacksCause: boolean; next: string | undefined }) {
  const unexplained = props.diagnosis?.unexplained ?? [];
  // The verdict names the members that do not answer.
  const notSeen = props.diagnosis?.notSeen.filter(({ kind }) => kind !== "api") ?? [];
  const facts = {
    ...(props.lacksCause && { Cause: t("not known") }),
    ...(unexplained.length > 0 && { Unexplained: <Lines of={unexplained} /> }),
    ...(props.next && { Next: <Message text={props.next} /> }),
    ...(notSeen.length > 0 && { "Not read": <Lines of={notSeen.map(sourceText)} /> }),
  };
  return Object.keys(facts).length === 0 ? null : <Facts look="finding" of={facts} />;
}

const sourceText = ({ kind, of, why }: Diagnosis["notSeen"][number]): string =>
  `${kind}${of ? ` of ${of}` : ""}${why ? `: ${why}` : ""}`;
