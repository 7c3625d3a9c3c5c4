/** A plan: its stages and steps, with the risk, the quorum and the file diffs of each. */
import type { PlanView, SettingsView, StepView } from "../../web/protocol.ts";
import { t } from "../words.ts";
import { Message, Table } from "./layout.tsx";
import { problemNotice } from "./status.tsx";

const tones: Readonly<Record<string, string>> = { "+": "good", "-": "bad", "!": "bad", "~": "warn", "@": "dim" };

export const Plan = ({ plan }: { plan: PlanView }) => (
  <div class="stack">
    {plan.problems.map(problemNotice)}
    <p>
      <Message text={plan.summary} />
    </p>
    {plan.settings && <ChangedSettings {...plan.settings} />}
    {plan.stages.map(({ title, quorum, steps }, index) => (
      <div>
        <h3 lang="en">
          {index + 1}. <Message text={title} />
        </h3>
        <ul class="steps">
          {steps.map((step) => (
            <Step step={step} quorum={quorum} />
          ))}
        </ul>
      </div>
    ))}
  </div>
);

const ChangedSettings = ({ changed, unknown }: SettingsView) => (
  <div class="settings">
    <h3>{t("Settings that change")}</h3>
    {changed.length > 0 && (
      <Table
        rows={changed}
        columns={{
          Name: ({ name }) => <b lang="en">{name}</b>,
          "Old and new value": ({ values }) => <code lang="en">{values}</code>,
          Members: ({ members }) => members.join(", "),
        }}
      />
    )}
    {unknown.length > 0 && <p class="warn">{t("The present settings of {0} are unknown.", unknown.join(", "))}</p>}
  </div>
);

const Step = ({ step, quorum }: { step: StepView; quorum: string }) => (
  <li>
    <p class="row">
      <span lang="en">
        <code class={tones[step.sign]}>{step.sign}</code> <b>{step.member}</b> <Message text={step.title} />
      </span>
      {step.risk !== "none" && <span class="warn">{t("risk: {0}", t(step.risk))}</span>}
      <span class="dim end">{t("then: {0}", quorum)}</span>
    </p>
    {step.final && (
      <p class="bad">
        {t("Cannot be undone: {0}", "")}
        <Message text={step.final} />
      </p>
    )}
    {step.removes.map((path) => (
      <p class="bad">{t("Removes {0}", path)}</p>
    ))}
    {step.diffs.map(({ path, lines }) => (
      <details open={lines.length <= 30}>
        <summary>
          <code>{path}</code>
        </summary>
        <pre>
          {lines.map((line) => (
            <span class={tones[line.charAt(0)]}>{`${line}\n`}</span>
          ))}
        </pre>
      </details>
    ))}
  </li>
);
