/** Shows the plan of an action, asks for the cluster's name, and starts exactly that plan. */
import { createContext } from "preact";
import { useContext, useEffect, useRef, useState } from "preact/hooks";
import type { ClusterState, Prepared, RunConsent, RunKind } from "../../web/protocol.js";
import { call, type Answer } from "../api.js";
import { linkTo, pathOf } from "../route.js";
import type { ViewProps } from "../views/view.js";
import { t } from "../words.js";
import { CauseFacts } from "./cause.js";
import { Plan } from "./plan.js";
import { failureNotice, Notice } from "./status.js";

const actionNames = {
  apply: "Apply",
  backup: "Back up",
  defragment: "Defragment",
  drill: "Drill",
  rehearse: "Rehearse a restore",
  fix: "Fix",
} as const;

/** Opens the dialog. It belongs to the cluster's frame, so that it outlasts a button that goes away. */
export const AskConsent = createContext<(action: RunKind) => void>(() => undefined);

/** Only an operator has it. */
export function ActionButton({ live, action }: Pick<ViewProps, "live"> & { action: RunKind }) {
  const ask = useContext(AskConsent);
  if (live.user?.role !== "operator") return null;
  return (
    <button type="button" disabled={live.lost} onClick={() => ask(action)}>
      {t(actionNames[action])}…
    </button>
  );
}

export function Consent({ cluster, action, closed }: { cluster: ClusterState; action: RunKind; closed: () => void }) {
  const dialog = useRef<HTMLDialogElement>(null);
  const [{ value: prepared, refusal }, setAnswer] = useState<Answer<Prepared>>({});
  const [name, setName] = useState("");
  const [acceptsLoss, setAcceptsLoss] = useState(false);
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
    setAcceptsLoss(false);
    const consent: RunConsent = { digest: prepared?.digest ?? "", name, acceptsLoss };
    const { value, refusal } = await call<{ run: string }>(path, consent);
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
        {prepared?.cause && <CauseFacts cause={prepared.cause} hidesAdvice />}
        {prepared ? <Plan plan={prepared.plan} /> : !refusal && <p role="status">{t("Observing the cluster…")}</p>}
        {prepared?.loses !== undefined && <Notice is="critical" message={t("Data is lost: {0}", prepared.loses)} />}
        {prepared?.plan.refused === false && prepared.plan.stages.length > 0 && (
          <form class="row" onSubmit={(event) => void start(event)}>
            {prepared.loses !== undefined && (
              <label class="whole">
                <input
                  type="checkbox"
                  checked={acceptsLoss}
                  onChange={(event) => setAcceptsLoss(event.currentTarget.checked)}
                />{" "}
                {t("I accept this loss of data")}
              </label>
            )}
            <label for="name">{t("Type “{0}” to confirm", cluster.name)}</label>
            <input
              id="name"
              autocomplete="off"
              autocapitalize="off"
              value={name}
              onInput={(event) => setName(event.currentTarget.value)}
            />
            <button type="submit" disabled={name !== cluster.name || (prepared.loses !== undefined && !acceptsLoss)}>
              {t("Start")}
            </button>
          </form>
        )}
      </div>
    </dialog>
  );
}
