/** A container that a unit runs must be stopped through that unit, which would start it again during a repair. */
import { adviceWord } from "../../base/errors/advice.js";
import { QuorateError } from "../../base/errors/errors.js";
import type { EnginePlace, Workload } from "../../cluster-file/workload.js";
import { isRunByUnit } from "../../use-cases/adopt/containers/in-unit.js";
import { findRunners } from "../../use-cases/adopt/runners.js";
import { hostWithDeadline } from "../../use-cases/doctor/hosts/deadline.js";
import { findInContainerUnit, isShelved } from "../../use-cases/doctor/hosts/find-member.js";
import { openBareHost } from "../../world/open-hosts.js";
import { thisMachine } from "../here/search.js";

/** @throws QuorateError E_ADOPT_KEEPER, or the error of a host */
export async function demandNoUnit({ members }: Workload): Promise<void> {
  const isLocalSearched = process.platform === "linux" && process.env["QUORATE_FIND"] !== "off";
  const checks = members.map(async ({ place }) => {
    if (place.kind !== "engine" || (place.engine.ssh === undefined && !isLocalSearched)) return;
    const unit = await unitOf(place);
    if (unit === undefined) return;
    const way = place.engine.ssh === undefined ? `--here ${adviceWord(unit)}, as root` : "--ssh for each host";
    throw new QuorateError("E_ADOPT_KEEPER", `the unit ${unit} runs the container ${place.container}`, {
      next: `in place of --container, give ${way}; quorate then stops and starts the unit`,
    });
  });
  await Promise.all(checks);
}

async function unitOf({ engine: { ssh }, container }: EnginePlace): Promise<string | undefined> {
  const host = hostWithDeadline(openBareHost(ssh?.host ?? "this machine", ssh ?? { kind: "local" }));
  try {
    const runners = await findRunners(host);
    for (const unit of runners.engineUnits ?? []) {
      const found = await findInContainerUnit(host, ssh ?? thisMachine(), unit, runners, true);
      if (found !== undefined && isRunByUnit(found.member, container) && !isShelved(found)) return unit;
    }
    return undefined;
  } finally {
    await host.close();
  }
}
