import { byHand, command, namesText, onlyIf } from "../../../../base/errors/advice.ts";
import type { Judge } from "../../finding.ts";
import { linesIn } from "../log-events.ts";
import { lastingLinks, linkLine } from "../peers/failed-links.ts";
import { isRestarting, runs } from "../peers/member-state.ts";
import { lackOfQuorum, outageOf } from "../peers/outage.ts";
import { namesOf, placeOf } from "../peers/roster.ts";

/** Kubernetes and Docker take a name away while its pod or container is down, so the name may only be a consequence. */
export const peerNameUnresolved: Judge = {
  id: "peer-name-unresolved",
  texts: ["no such host", "server misbehaving", "failed to resolve URL Host"],
  cause: "the host name in a peer URL does not resolve where the other members run",
  remedy: "correct the DNS record or /etc/hosts; a headless Service needs publishNotReadyAddresses",
  judge(evidence) {
    const links = lastingLinks(evidence, "unresolved").filter(
      ({ to, event }) => runs(to.seen, event) !== false && !isRestarting(to.seen),
    );
    const [first] = links;
    if (first === undefined) return [];
    const members = namesOf(links.map(({ to }) => to));
    const hosts = [
      ...new Set(links.map(({ to, error }) => /lookup ([\w.-]+)/.exec(error)?.[1] ?? placeOf(to.url)?.host ?? to.name)),
    ];
    const states = links.map(({ to, event }) => runs(to.seen, event));
    const doRun = states.every((state) => state === true);
    const lines = linesIn(links.flatMap(({ event }) => event ?? []));
    const ask = command("getent", "hosts", ...hosts.filter((host) => !host.startsWith("-")));
    const mend = byHand`make ${hosts.length === 1 ? "that name" : "these names"} resolve where ${first.from.name} runs: ${ask} there shows whether it does`;
    const absence = ["quorum-lost", "peer-down", "voter-never-started", "peer-unreachable", "peer-port-refused"];
    return [
      {
        ...outageOf(evidence, members, links),
        members,
        certainty: doRun ? "certain" : "likely",
        what: `${hosts.length === 1 ? "the name" : "the names"} ${namesText(hosts)} ${hosts.length === 1 ? "does" : "do"} not resolve`,
        evidence: [`${linkLine(first)}${lines > 1 ? ` (${lines} such lines)` : ""}`],
        test: doRun ? undefined : `see whether ${namesText(members)} runs: a pod or container that is down has no name`,
        remedies: doRun ? [mend] : [onlyIf("it does not run", { kind: "start", members }), onlyIf("it runs", mend)],
        prevent: "give a headless Service publishNotReadyAddresses: true, since a pod is not ready without its peers",
        explains: [...lackOfQuorum, ...absence.map((id) => ({ id, members }))],
      },
    ];
  },
};
