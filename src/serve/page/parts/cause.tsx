/** A cause with its evidence. The sentences are the judges', so only their labels are translated. */
import type { AlertCause, Finding } from "../../web/protocol.ts";
import { t } from "../words.ts";
import { Facts, Message } from "./layout.tsx";

export const CauseText = ({ what, certainty }: Pick<AlertCause, "what"> & Partial<Pick<AlertCause, "certainty">>) => (
  <>
    <Message text={what} /> {certainty && <span class="tag">{t(certainty)}</span>}
  </>
);

/** Log lines are not searched for commands. */
export const Lines = ({ of }: { of: readonly string[] }) => (
  <>
    {of.map((line) => (
      <p lang="en">{line}</p>
    ))}
  </>
);

interface CauseProps {
  readonly cause: Pick<Finding, "what" | "evidence" | "next"> & Partial<Finding>;
  /** For advice that is outdated, is being followed, or stands elsewhere. */
  readonly hidesAdvice?: boolean;
}

export function CauseFacts({ cause, hidesAdvice = false }: CauseProps) {
  const { evidence, test, next, prevent, restoreIsUseless } = cause;
  const advice = {
    ...(test && { "To tell": <Message text={test} /> }),
    Next: (
      <>
        <Message text={next} />
        {restoreIsUseless && <p>{t("A restore would not help.")}</p>}
      </>
    ),
    ...(prevent && { Prevent: <Message text={prevent} /> }),
  };
  return (
    <Facts
      look="finding"
      of={{
        Cause: (
          <b>
            <CauseText {...cause} />
          </b>
        ),
        ...(evidence.length > 0 && { Evidence: <Lines of={evidence} /> }),
        ...(!hidesAdvice && advice),
      }}
    />
  );
}
