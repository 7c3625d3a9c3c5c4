/** `quorate restore --namespace NAME`: bring the missing objects of one namespace of Kubernetes back. */
import type { Deletion } from "../../data/undo/deletion-report.ts";
import { namespaceLines, restoredObjectJson } from "../../render/namespace-lines.ts";
import { printShortfall } from "../keys/deletion.ts";
import { printSnapshotNotes } from "../keys/snapshot-options.ts";
import { choiceOf } from "../keys/source.ts";
import { followKeys } from "../keys/write.ts";
import type { Session } from "../session.ts";
import { demandNamedCluster } from "../typed-name.ts";
import type { NamespaceJob } from "./job.ts";

/** @returns the exit code */
export async function intoNamespace(
  session: Session,
  { access, consent, source, options }: NamespaceJob,
): Promise<number> {
  const { backup: name, ...others } = source;
  const { restoreNamespace } = await import("../../jobs/keys/restore-namespace.ts");
  let deletions: readonly Deletion[] = [];
  const code = await followKeys(session, { ...access, ...consent }, async (context, chosen) => {
    await demandNamedCluster(session, context, consent);
    return restoreNamespace(context, {
      ...chosen,
      ...choiceOf({ name, ...others }),
      ...options,
      onEvent(event) {
        printSnapshotNotes(session, event);
        if (event.type === "deletions-found") deletions = event.chosen;
        if (event.type !== "namespace-compared") return chosen.onEvent?.(event);
        for (const object of event.report.objects) session.event(restoredObjectJson(object));
        return session.print(...namespaceLines(event.report, session.layout));
      },
    });
  });
  return printShortfall(session, code, deletions);
}
