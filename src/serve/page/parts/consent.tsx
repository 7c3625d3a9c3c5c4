/** Shows the plan of an action, asks for the cluster's name, and starts exactly that plan. */
import { useEffect, useRef, useState } from "preact/hooks";
import type { Action, ClusterState, Prepared } from "../../web/protocol.js";
import { call, type Answer } from "../api.js";
import { linkTo, pathOf } from "../route.js";
import { t } from "../words.js";
import { Plan } from "./plan.js";
import { failureNotice } from "./status.js";

export const actionNames = { apply: "Apply", backup: "Back up", defragment: "Defragment", drill: "Drill" } as const;

export function Consent({ cluster, action, closed }: { cluster: ClusterState; action: Action; closed: () => void }) {
  const dialog = useRef<HTMLDialogElement>(null);
  const [{ value: prepared, refusal }, setAnswer] = useState<Answer<Prepared>>({});
  const [name, setName] = useState("");
  const path = pathOf("clusters", cluster.id, action);
  const prepare = () => call<Prepared>(`${path}/plan`, {});
  useEffect(() => {
    dialog.current?.showModal();
    void prepare().then(setAnswer);
  }, []);
  const start = async (event: Event): Promise<void> => {
    event.preventDefault();
    setAnswer({});
    setName("");
    const { value, refusal } = await call<{ run: string }>(path, { digest: prepared?.digest, name });
    // A changed plan is shown, and needs a new consent.
    if (value === undefined) return setAnswer({ refusal, ...(refusal?.code === "E_CHANGED" && (await prepare())) });
    dialog.current?.close();
    location.hash = linkTo(cluster.id, "runs", value.run);
  };
  return (
    <dialog ref={dialog} onClose={closed} aria-labelledby="action">
      <div class="stack">
        <div class="row">
          <h2 id="action">
            {t(actionNames[action])}: {cluster.id}
          </h2>
          <button type="button" class="end" onClick={() => dialog.current?.close()}>
            {t("Close")}
          </button>
        </div>
        {failureNotice(refusal)}
        {prepared ? <Plan plan={prepared.plan} /> : !refusal && <p role="status">{t("Observing the cluster…")}</p>}
        {prepared?.plan.refused === false && prepared.plan.stages.length > 0 && (
          <form class="row" onSubmit={(event) => void start(event)}>
            <label for="name">{t("Type “{0}” to confirm", cluster.name)}</label>
            <input
              id="name"
              autocomplete="off"
              autocapitalize="off"
              value={name}
              onInput={(event) => setName(event.currentTarget.value)}
            />
            <button type="submit" disabled={name !== cluster.name}>
              {t("Start")}
            </button>
          </form>
        )}
      </div>
    </dialog>
  );
}
