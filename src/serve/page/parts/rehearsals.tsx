/** The last rehearsal of each repair, with its obstacles. */
import type { JSX } from "preact";
import type { RehearsalState } from "../../web/protocol.ts";
import { duration } from "../format.ts";
import type { ViewProps } from "../views/view.ts";
import { t } from "../words.ts";
import { ActionButton, WhyNotOffered } from "./consent.tsx";
import { Card, Facts, Message, when } from "./layout.tsx";
import { Notice, problemNotice, Status } from "./status.tsx";

const repairNames = { restore: "Restore", recover: "Recovery", rebuild: "Rebuild" } as const;

export function Rehearsals({ cluster: { rehearsals }, live }: Omit<ViewProps, "item">): JSX.Element | null {
  if (rehearsals === undefined) return null;
  const { canRun, last, error } = rehearsals;
  if (!canRun && last?.length === 0) return null;
  return (
    <Card title="Rehearsals">
      {error !== undefined && <Notice is="unknown" message={error} />}
      {last?.every(({ repair }) => repair !== "restore") && (
        <p class="dim">{t("No rehearsal of a restore is recorded.")}</p>
      )}
      {last?.map((one) => (
        <Result key={one.repair} rehearsal={one} />
      ))}
      {canRun && (
        <div class="row">
          <ActionButton live={live} action="rehearse" />
          <WhyNotOffered live={live} actions={["rehearse"]} />
        </div>
      )}
    </Card>
  );
}

function Result({ rehearsal }: { rehearsal: RehearsalState }): JSX.Element {
  const { repair, at, subject, wouldWork, outageMs, problems, untried } = rehearsal;
  const otherwise = rehearsal.isInconclusive === true ? "not fully tried" : "would not work";
  return (
    <div class="stack">
      <h3>{t(repairNames[repair])}</h3>
      <Facts
        of={{
          Result: <Status is={wouldWork ? "would work" : otherwise} />,
          Time: when(at),
          ...(subject !== undefined && { "Rehearsed with": <span lang="en">{subject}</span> }),
          ...(outageMs !== undefined && { "Expected outage": outageMs === 0 ? t("none") : duration(outageMs) }),
          ...(untried.length > 0 && {
            "Not tried": untried.map((text) => (
              <p>
                <Message text={text} />
              </p>
            )),
          }),
        }}
      />
      {problems.map(problemNotice)}
    </div>
  );
}
