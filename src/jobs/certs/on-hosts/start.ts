/** Starts members after a renewal by the case "stopped" of `recover`, which checks their data first. */
import { byHand, namesText, quorate } from "../../../base/errors/advice.ts";
import { QuorateError } from "../../../base/errors/errors.ts";
import { defaultName } from "../../../cluster-file/connection-to.ts";
import { clock } from "../../../world/real-clock.ts";
import type { Context } from "../../connect/context.ts";
import { fileContext } from "../../connect/file-context.ts";
import { sshWords } from "../../connect/machines/access-over-ssh.ts";
import { connectionOnMachines } from "../../connect/machines/on-machines.ts";
import { prepareCase, withDiagnosedCase } from "../../recover/recovery-case.ts";
import { carryOut } from "../../run/change.ts";
import { demandSuccess } from "../../run/result.ts";
import { memberNameOn } from "./decide.ts";
import { leavesOn } from "./leaves.ts";
import { probeFor } from "./probes.ts";
import { demandNotAborted, type RenewalRun } from "./run.ts";
import type { HostSurvey } from "./survey.ts";

/** Meanwhile the running members elect a leader, and systemd may start others. Either can overtake a plan. */
const attempts = 3;
const pauseMs = 2_000;

/** @throws QuorateError E_NOT_SERVING when they need more than a start */
export async function startMembers(run: RenewalRun): Promise<void> {
  const isChosen = ({ name }: HostSurvey): boolean => run.decision.starts.some((host) => host.name === name);
  const runs = ({ found }: HostSurvey): boolean => found?.member.process !== undefined;
  for (let attempt = 1; ; attempt += 1) {
    demandNotAborted(run);
    const surveys = await run.hosts.surveyAgain();
    const down = surveys.filter((host) => isChosen(host) && !runs(host));
    const [first] = down;
    if (first === undefined) return;
    // A member that is to stay stopped gets no place.
    const placed = [first, ...down.slice(1), ...surveys.filter(runs)] as const;
    const why = await contextOn(placed, surveys, run)
      .then((context) => startStopped(context, run))
      .catch(messageOf);
    if (why === undefined) return;
    if (attempt === attempts) throw notStarted(down.map(memberNameOn), why);
    await clock.sleep(pauseMs);
  }
}

function messageOf(error: unknown): string {
  if (error instanceof QuorateError) return error.message;
  throw error;
}

async function contextOn(
  placed: readonly [HostSurvey, ...HostSurvey[]],
  surveys: readonly HostSurvey[],
  { hosts, keys, options, command }: RenewalRun,
): Promise<Context> {
  const { env = process.env, cwd, sudoPassword, userLogin } = options;
  const now = clock.now();
  const known = { leaves: leavesOn(surveys, now), keys, now };
  const trust = {
    clientTrust: await probeFor(placed[0], "client", known),
    peerTrust: await probeFor(placed[0], "peer", known),
  };
  const searches = placed.flatMap(({ name, found }) =>
    found === undefined ? [] : [{ found, host: hosts.host(name), machine: hosts.machine(name) }],
  );
  const base = { name: defaultName, members: [], login: { user: userLogin }, words: sshWords(options) };
  const connection = await connectionOnMachines(base, searches, { env, trust });
  return fileContext("cluster.yaml", { env, cwd, sudoPassword, command, connect: async () => connection });
}

/** @returns why nothing was started */
function startStopped(context: Context, { options }: RenewalRun): Promise<string | undefined> {
  return context.inWorld({}, (spec, world) => {
    const site = { spec, world };
    // As a dry run, it prepares only the data on which a plan depends.
    const planning = { dryRun: true };
    return withDiagnosedCase(site, planning, async (recovery) => {
      const { diagnosis } = recovery;
      if (diagnosis.needsFence === true) return "a recovery is unfinished";
      if (diagnosis.case !== "stopped") return diagnosis.objections?.[0]?.message ?? "a start alone is no repair";
      const prepared = await prepareCase(context, site, recovery, planning);
      demandSuccess(await carryOut(context, prepared, { signal: options.signal }));
      options.onEvent?.({ type: "members-started", members: diagnosis.members });
      return undefined;
    });
  });
}

const notStarted = (members: readonly string[], why: string): QuorateError =>
  new QuorateError("E_NOT_SERVING", `the certificates are in place, but ${namesText(members)} could not be started`, {
    found: why,
    remedies: [byHand`see ${quorate("doctor")}`],
  });
