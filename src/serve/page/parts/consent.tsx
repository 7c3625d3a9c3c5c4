/** Shows the plan of an action, asks for the cluster's name, and starts exactly that plan. */
import { createContext } from "preact";
import { useContext, useEffect, useRef, useState } from "preact/hooks";
import type { ClusterState, Hindrance, Prepared, RunConsent, RunKind } from "../../web/protocol.ts";
import { call, type Answer } from "../api.ts";
import { ifKnown } from "../format.ts";
import { linkTo, pathOf } from "../route.ts";
import type { ViewProps } from "../views/view.ts";
import { t, type Word } from "../words.ts";
import { CauseFacts } from "./cause.tsx";
import { Plan } from "./plan.tsx";
import { failureNotice, Notice } from "./status.tsx";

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

/** Only an operator has it, and only where the action can work. It stays in its place while another run ends. */
export function ActionButton({ live, action }: Pick<ViewProps, "live"> & { action: RunKind }) {
  const ask = useContext(AskConsent);
  const hindrance = live.cluster?.unavailable?.[action];
  const isBusy = hindrance === "busy";
  if (live.user?.role !== "operator" || (hindrance !== undefined && !isBusy)) return null;
  return (
    <button type="button" disabled={live.lost || isBusy} onClick={() => ask(action)}>
      {t(actionNames[action])}…
    </button>
  );
}

/** The other reasons are no news: the page says elsewhere what needs hosts, and what a person must do. */
const hindranceWords: Readonly<Partial<Record<Hindrance, Word>>> = {
  "invalid-file": "the cluster file is invalid",
  "plan-refused": "the plan is refused",
  "no-quorum": "no member serves",
  "voter-down": "a voter does not serve",
  "no-spare": "no voter can be spared",
  alarm: "etcd has raised an alarm",
  corrupt: "etcd has raised an alarm",
  "no-room": "the disks have too little room",
  "no-backup": "there is no backup",
  busy: "another run has not ended",
};

/** Why buttons are missing. */
export function WhyNotOffered({ live, actions }: Pick<ViewProps, "live"> & { actions: readonly RunKind[] }) {
  const reasonOf = (action: RunKind) => ifKnown(live.cluster?.unavailable?.[action], (one) => hindranceWords[one]);
  const reasons = [...new Set(actions.flatMap((action) => reasonOf(action) ?? []))];
  if (live.user?.role !== "operator" || reasons.length === 0) return null;
  const namesFor = (reason: Word) =>
    actions.filter((one) => reasonOf(one) === reason).map((one) => t(actionNames[one]));
  return (
    <p class="dim hindered">
      {t("Not possible now")}: {reasons.map((reason) => `${namesFor(reason).join(", ")} (${t(reason)})`).join("; ")}
    </p>
  );
}

export function Consent({ cluster, action, closed }: { cluster: ClusterState; action: RunKind; closed: () => void }) {
  const dialog = useRef<HTMLDialogElement>(null);
  const [{ value: prepared, refusal }, setAnswer] = useState<Answer<Prepared>>({});
  const [name, setName] = useState("");
  const [acceptsLoss, setAcceptsLoss] = useState(false);
  const [acceptsNoAuth, setAcceptsNoAuth] = useState(false);
  const path = pathOf("clusters", cluster.id, action);
  const prepare = () => call<Prepared>(`${path}/plan`, {});
  const observe = (): void => {
    setAnswer({});
    void prepare().then(setAnswer);
  };
  useEffect(() => {
    dialog.current?.showModal();
    observe();
  }, []);
  const start = async (event: Event): Promise<void> => {
    event.preventDefault();
    setAnswer({});
    setName("");
    setAcceptsLoss(false);
    setAcceptsNoAuth(false);
    const consent: RunConsent = { digest: prepared?.digest ?? "", name, acceptsLoss, acceptsNoAuth };
    const { value, refusal } = await call<{ run: string }>(path, consent);
    // A changed plan is shown, and needs a new consent.
    if (value === undefined) return setAnswer({ refusal, ...(refusal?.code === "E_CHANGED" && (await prepare())) });
    dialog.current?.close();
    location.hash = linkTo(cluster.id, "runs", value.run);
  };
  const lacksAcceptance =
    (prepared?.loses !== undefined && !acceptsLoss) || (prepared?.disablesAuth === true && !acceptsNoAuth);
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
        {refusal && !prepared && (
          <p>
            <button type="button" onClick={observe}>
              {t("Try again")}
            </button>
          </p>
        )}
        {prepared?.cause && <CauseFacts cause={prepared.cause} hidesAdvice />}
        {prepared?.report && <pre lang="en">{prepared.report.join("\n").trim()}</pre>}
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
            {prepared.disablesAuth && (
              <label class="whole">
                <input
                  type="checkbox"
                  checked={acceptsNoAuth}
                  onChange={(event) => setAcceptsNoAuth(event.currentTarget.checked)}
                />{" "}
                {t("I accept that authentication is switched off, and that every client gets full access")}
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
            <button type="submit" disabled={name !== cluster.name || lacksAcceptance}>
              {t("Start")}
            </button>
          </form>
        )}
      </div>
    </dialog>
  );
}
