/** A container that a unit runs must be stopped through that unit, which would start it again during a repair. */
import { adviceWord } from "../../../base/errors/advice.ts";
import { QuorateError } from "../../../base/errors/errors.ts";
import type { EnginePlace, Workload } from "../../../cluster-file/workload.ts";
import { controlsContainer, isRunByUnit } from "../discovery/containers/in-unit.ts";
import { findRunners } from "../discovery/runners.ts";
import { hostWithDeadline } from "./deadline.ts";
import { isShelved, readUnit } from "../discovery/find-member.ts";
import { openBareHost } from "../../../world/open-hosts.ts";
import { thisMachine } from "../here/search.ts";

/** @throws QuorateError E_ADOPT_KEEPER, or the error of a host */
export async function demandNoUnit({ members }: Workload): Promise<void> {
  const isLocalSearched = process.platform === "linux" && process.env["QUORATE_FIND"] !== "off";
  const checks = members.map(async ({ place }) => {
    if (place.kind !== "engine" || (place.engine.ssh === undefined && !isLocalSearched)) return;
    const { unit, isUnderstood } = (await unitOf(place)) ?? {};
    if (unit === undefined) return;
    if (isUnderstood === false)
      throw new QuorateError(
        "E_ADOPT_KEEPER",
        `the unit ${unit} starts or stops the container ${place.container} in a way that quorate cannot follow`,
        {
          next: `let its ExecStart= run only that container, with \`${place.engine.program} run\` or \`start --attach\``,
        },
      );
    const way = place.engine.ssh === undefined ? `--here ${adviceWord(unit)}, as root` : "--ssh for each host";
    throw new QuorateError("E_ADOPT_KEEPER", `the unit ${unit} runs the container ${place.container}`, {
      next: `in place of --container, give ${way}; quorate then stops and starts the unit`,
    });
  });
  await Promise.all(checks);
}

async function unitOf({
  engine: { ssh },
  container,
}: EnginePlace): Promise<{ unit: string; isUnderstood: boolean } | undefined> {
  const host = hostWithDeadline(openBareHost(ssh?.host ?? "this machine", ssh ?? { kind: "local" }));
  try {
    const runners = await findRunners(host);
    let unknown: string | undefined;
    for (const unit of runners.engineUnits ?? []) {
      const found = await readUnit(host, ssh ?? thisMachine(), unit, runners, true);
      if (isRunByUnit(found.member, container) && !isShelved(found)) return { unit, isUnderstood: true };
      const { service, texts } = found.observed;
      // A unit that is at rest does not react to the end of the container.
      const isAtRest = service.state === "stopped" || (service.state === "failed" && service.restarts === 0);
      if (!isAtRest && controlsContainer(found.member.supervisor, { ...texts, ...runners.scripts }, container))
        unknown = unit;
    }
    return unknown === undefined ? undefined : { unit: unknown, isUnderstood: false };
  } finally {
    await host.close();
  }
}
