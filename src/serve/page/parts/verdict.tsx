/** What `quorate status` begins with, for a cluster that is not healthy. */
import type { ClusterState } from "../../web/protocol.js";
import { t } from "../words.js";
import { Message } from "./layout.js";
import { Notice } from "./status.js";

export function Verdict({ cluster: { health, verdict, members } }: { cluster: ClusterState }) {
  if (health === "healthy" || verdict === undefined) return null;
  const { summary, causes, next = "" } = verdict;
  const lacksCause = causes.length === 0 && members.some(({ healthy, readOnly }) => healthy === false && !readOnly);
  return (
    <Notice is={health} message={summary} next={next}>
      {lacksCause && (
        <p>
          <span class="dim">{t("Cause")}:</span> {t("not known")}
        </p>
      )}
      {causes.map(({ what, evidence }) => (
        <>
          <p>
            <span class="dim">{t("Cause")}:</span> <Message text={what} />
          </p>
          {evidence.map((line) => (
            <p class="dim">{line}</p>
          ))}
        </>
      ))}
    </Notice>
  );
}
