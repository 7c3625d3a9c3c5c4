import { byHand, onlyIf } from "../../../../base/errors/advice.ts";
import type { Remedy } from "../../../../base/errors/remedy.ts";
import { isAnyAddress } from "../../../../cluster-file/any-address.ts";
import type { ClusterEvidence, MemberEvidence } from "../../evidence/cluster-evidence.ts";
import type { ListenerEvidence } from "../../evidence/host-evidence.ts";
import type { Found, Judge } from "../../finding.ts";
import { showListener, showSockets } from "../host-commands.ts";
import { placeOf } from "../peers/roster.ts";
import { idleHostOf, isGivenUp, startAgain } from "./cleared.ts";
import { findingsOf, judgeOf, outageOf, startOf, type Ended, type Ending, type Reason } from "./ending.ts";
import { isServing } from "./runs.ts";

/** From here on, Linux gives ports to outgoing connections. */
const firstEphemeralPort = 32_768;

const listenFlags: readonly string[] = ["listen-peer-urls", "listen-client-urls", "listen-metrics-urls"];

export const portTaken: Ending = {
  id: "port-taken",
  texts: ["bind: address already in use"],
  cause: "another process listens at one of its ports, or two of its own URLs overlap",
  remedy: "stop that process, or choose another port",
  explain(ended) {
    const { address = "one of its ports", port = "" } = ended.event?.fields ?? {};
    const reason =
      ofOwnUrls(ended, port) ??
      ofFreePort(ended, address, port) ??
      ofHolder(ended, address, port) ??
      ofLineAlone(ended, address, port);
    return { ...reason, restoreIsUseless: true };
  },
};

export const portTakenJudge: Judge = {
  ...judgeOf(portTaken),
  judge: (evidence) =>
    evidence.members.flatMap((member) => {
      const inLog = findingsOf(portTaken, evidence, member);
      return inLog.some(({ isPast }) => isPast !== true) ? inLog : [...inLog, ...beforeStart(evidence, member)];
    }),
};

/** The port was taken while the member was stopped, so its log has no word of that. */
function beforeStart(evidence: ClusterEvidence, member: MemberEvidence): Found[] {
  const { name, api } = member;
  const host = idleHostOf(evidence, member);
  if (host === undefined || !isGivenUp(host) || api?.state === "serving") return [];
  // An etcd may be the member itself, started by hand; and one that was killed keeps its ports for a moment.
  const listener = host.listeners?.find(({ command }) => command !== undefined && command !== "etcd");
  if (listener === undefined) return [];
  const holder = holderOf(listener);
  return [
    {
      ...outageOf(evidence, member),
      certainty: "likely",
      what: `${name} does not run, and cannot start: another process listens at its port ${listener.port}`,
      evidence: [`host of ${name}: ${holder} listens at port ${listener.port}`],
      remedies: [stopping(holder, String(listener.port)), startOf(member)],
    },
  ];
}

/** Linux lets nothing else listen at a port beside a listener for every address. */
function overlappingUrls({ settings = {} }: MemberEvidence, port: string): string[] {
  if (settings["socket-reuse-port"] === "true") return [];
  const urls = listenFlags.flatMap((flag) => settings[flag]?.split(",") ?? []);
  const atPort = [...new Set(urls)].filter((url) => placeOf(url)?.port === port);
  const hosts = new Set(atPort.map((url) => placeOf(url)?.host ?? ""));
  return hosts.size > 1 && [...hosts].some(isAnyAddress) ? atPort : [];
}

function ofOwnUrls({ member, start }: Ended, port: string): Reason | undefined {
  const urls = overlappingUrls(member, port);
  if (urls.length === 0) return undefined;
  const change = `keep only one of the listen URLs with port ${port}`;
  return {
    clause: `its own listen URLs overlap at port ${port}`,
    what: `the listen URLs of ${member.name} overlap: the one for every address includes the others at port ${port}`,
    isOfPresent: member.hasAllSettings === true,
    signs: [`settings of ${member.name}: ${urls.join(", ")}`],
    remedies: [{ kind: "change-settings", members: [member.name], change }, start],
  };
}

function ofFreePort({ evidence, member, start }: Ended, address: string, port: string): Reason | undefined {
  if (idleHostOf(evidence, member)?.freePorts?.includes(Number(port)) !== true) return undefined;
  return {
    clause: `${address} was in use, and nothing listens there now`,
    what: `${member.name} could not listen at ${address}, which was in use at its last start`,
    certainty: "likely",
    isOfPresent: true,
    signs: [`host of ${member.name}: nothing listens at port ${port} now`],
    remedies: startAgain(start, byHand`see whether a connection uses the port, by running ${showSockets(port)}`),
    prevent: preventionFor(port),
  };
}

function ofHolder({ member, start }: Ended, address: string, port: string): Reason | undefined {
  const { name, host } = member;
  const listeners = host?.state === "reached" && !isServing(member) ? host.listeners : undefined;
  const listener = listeners?.find((one) => one.port === Number(port));
  if (listener === undefined) return undefined;
  const holder = holderOf(listener);
  return {
    ...anotherListens(name, address),
    isOfPresent: true,
    signs: holder === undefined ? [] : [`host of ${name}: ${holder} listens at port ${port}`],
    remedies: [stopping(holder, port), start],
  };
}

function ofLineAlone({ member, start }: Ended, address: string, port: string): Reason {
  const { name, settings, service } = member;
  const mayOverlap = service === undefined && settings?.["listen-client-urls"] === undefined;
  const separate = onlyIf("nothing has it", byHand`see whether its own listen URLs overlap, as one with 0.0.0.0 does`);
  const last = mayOverlap ? [separate, start] : [start];
  const certainty = mayOverlap ? "likely" : "certain";
  if (Number(port) >= firstEphemeralPort)
    return {
      clause: `${address} is in use`,
      what: `${name} cannot listen at ${address}: another process does, or an outgoing connection has that port`,
      certainty,
      remedies: [
        byHand`see what uses the port, by running ${showSockets(port)}; a closed connection frees it within a minute`,
        ...last,
      ],
      prevent: preventionFor(port),
    };
  return { ...anotherListens(name, address), certainty, remedies: [stopping(undefined, port), ...last] };
}

const holderOf = ({ pid, command = "unknown" }: ListenerEvidence): string | undefined =>
  pid === undefined ? undefined : `process ${pid} (${command})`;

const anotherListens = (name: string, address: string): Pick<Reason, "clause" | "what"> => ({
  clause: `another process listens at ${address}`,
  what: `${name} cannot listen at ${address}: another process does`,
});

const stopping = (holder: string | undefined, port: string): Remedy =>
  holder === undefined
    ? byHand`see which process uses the port, by running ${showListener(port)}; stop that process if it is not needed, or change a port`
    : byHand`see whether ${holder} is needed; stop it or change a port`;

const preventionFor = (port: string): string | undefined =>
  Number(port) < firstEphemeralPort
    ? undefined
    : `choose ports below ${firstEphemeralPort}, which are safe from connections`;
