/** Why a backup is kept, and how to restore it. */
import type { JSX } from "preact";
import type { BackupsState, ClusterState } from "../../web/protocol.ts";
import { isWord, t } from "../words.ts";

export function whyKept({ keptFor }: BackupsState["list"][number]): string {
  if (keptFor === undefined) return t("retention does not apply");
  if (keptFor.length === 0) return t("no rule keeps it");
  return keptFor.map((reason) => (isWord(reason) ? t(reason) : reason)).join(", ");
}

export const HowToRestore = ({ cluster, name }: { cluster: ClusterState; name: string }): JSX.Element => (
  <details class="restoring">
    <summary class="dim">{t("How to restore")}</summary>
    <code>
      quorate restore {name}
      {cluster.flagsOf?.restore}
    </code>
    <p class="dim">
      {t("This replaces all data of the cluster. It shows its plan, and asks first.")}{" "}
      {cluster.withoutHosts && t("It needs access to the members' hosts or containers.")}
    </p>
  </details>
);
