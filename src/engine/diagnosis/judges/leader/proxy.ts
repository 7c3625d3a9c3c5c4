/** Dials that end at an HTTP proxy instead of the peer. */
import { byHand, restarting } from "../../../../base/errors/advice.ts";
import type { ClusterEvidence } from "../../evidence/cluster-evidence.ts";
import type { Found, Judge } from "../../finding.ts";
import { installedOf, judgeBySight } from "../of-observed.ts";
import { lastingLinks, linkLine } from "../peers/failed-links.ts";
import { lackOfQuorum, outageOf } from "../peers/outage.ts";
import { namesOf } from "../peers/roster.ts";

/** A proxy in the environment is not enough, since NO_PROXY may exempt the peers: a dial must have failed at it. */
const inEnvironment = judgeBySight({
  id: "proxy",
  texts: ["proxyconnect", "could not connect: Forbidden"],
  cause: "etcd dials its peers through an HTTP proxy",
  remedy: "exclude the peers' addresses from the proxy",
  restoreIsUseless: true,
  sight: (evidence) =>
    evidence.members.flatMap((member) => {
      const { name } = member;
      const { proxies: variables = [], node } = installedOf(member) ?? {};
      const dials = variables.length === 0 ? [] : lastingLinks(evidence, "proxy");
      const dial = dials.find(({ from }) => from.name === name);
      if (dial === undefined) return [];
      // `up` restarts no member whose own files are unchanged, and kubelet restarts a pod whose manifest has changed.
      const restart = node === undefined ? [restarting([name], byHand`restart that unit`)] : [];
      return {
        members: [name],
        what: `the environment of ${name} sets ${variables.join(" and ")}, and etcd dials its peers through that proxy`,
        evidence: [linkLine(dial)],
        remedies: [{ kind: "remove-variables", member: name, variables }, ...restart],
      };
    }),
});

/** Where the environment was not read, the error alone tells: Go reports a proxy's refusal by its status text. */
function inLogs(evidence: ClusterEvidence): Found[] {
  const links = lastingLinks(evidence, "proxy").filter(({ from }) => installedOf(from.seen) === undefined);
  const [first] = links;
  if (first === undefined) return [];
  const members = namesOf(links.map(({ from }) => from));
  return [
    {
      ...outageOf(evidence, members, links),
      members,
      certainty: "likely",
      what: `${first.from.name} dials its peers through an HTTP proxy, and does not get through`,
      evidence: [linkLine(first)],
      remedies: [
        byHand`add the peers' addresses to NO_PROXY in etcd's environment, or remove HTTP_PROXY and HTTPS_PROXY there`,
        { kind: "restart", members },
      ],
      explains: lackOfQuorum,
    },
  ];
}

export const proxy: Judge = {
  ...inEnvironment,
  judge: (evidence) => [...inEnvironment.judge(evidence), ...inLogs(evidence)],
};
