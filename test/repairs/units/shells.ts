/** The operator of units works on a machine of their own with `--ssh`, or as root on one host. */
import { mkdtempSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Lab } from "../../lab/lab.ts";
import { quoted } from "../../harness/drivers/containers.ts";
import { etcdFolder } from "../../support/etcd-binaries.ts";
import { plainOutput } from "../../support/plain-output.ts";
import { hostedOf, membersOf, victimsOf, type Traits } from "../case.ts";
import type { Shell } from "../site.ts";
import { setLoginLimit } from "./host-circumstances.ts";
import type { Hosts } from "./hosts.ts";

export const homeOnHost = "/root/operator";

/** The operator logs in to the first victim's host or its successor, or else to a survivor. */
export const seatOf = (traits: Traits): string =>
  (traits.fault === "gone" ? hostedOf(traits) : victimsOf(traits))[0] ?? "";

const assignments = (variables: object): string[] => Object.entries(variables).map((pair) => pair.join("="));

function everyHost(hosts: Hosts, traits: Traits): string[] {
  const named = traits.deadHost === "named" ? membersOf(traits) : hosts.hostedMembers;
  return named.flatMap((member) => ["--ssh", `root@${hosts.addressOf(member)}`]);
}

export function shellOverSsh(lab: Lab, hosts: Hosts, traits: Traits, build: string): Shell {
  const directory = mkdtempSync(join(lab.folder, "home-"));
  // These programs stand in for the download, which a lab does not have.
  const PATH = `${etcdFolder(traits.version)}:/usr/bin:/bin`;
  const own = { HOME: directory, PATH, QUORATE_FIND: "off", ...lab.env, ...plainOutput };
  const program = [process.execPath, join(build, "dist/cli/main.js")];
  writeFileSync(join(lab.folder, "environment"), assignments(own).join("\n"));
  return {
    directory,
    target: () => everyHost(hosts, traits),
    async quorate(args, env, timeout) {
      const limited = traits.logins === "limited" ? hosts.hostedMembers.map((member) => hosts.of(member)) : [];
      await setLoginLimit(limited, true);
      const argv = ["env", "-i", ...assignments({ ...own, ...env }), ...program, ...args];
      return await lab.run(argv, { cwd: directory, timeout }).finally(() => setLoginLimit(limited, false));
    },
  };
}

const programOnHost = ["/opt/quorate/node", "/opt/quorate/dist/cli/main.js"];

export function shellOnHost(hosts: Hosts, traits: Traits): Shell {
  return {
    get directory() {
      return join(hosts.of(seatOf(traits)).root, homeOnHost);
    },
    // As with etcdctl, `--user` alone means the default endpoint.
    target: () => (traits.security === "password" ? ["--here", "etcd"] : []),
    everyHost: () => everyHost(hosts, traits),
    quorate(args, env, timeout) {
      const words = ["env", ...assignments({ HOME: homeOnHost, ...plainOutput, ...env }), ...programOnHost, ...args];
      return hosts.of(seatOf(traits)).exec(`cd ${homeOnHost} && exec ${quoted(words)}`, { timeout });
    },
  };
}

/** @returns commands with which a person continues where the operator has stopped */
export function describeShells(lab: Lab, hosts: Hosts, traits: Traits): string {
  const enter = (member: string): string => `nsenter -t ${hosts.of(member).init} -m -u -i -n -p -r -w`;
  const withNames = `unshare -m sh -c 'mount --bind ${lab.folder}/hosts /etc/hosts && exec "$@"' sh`;
  const overSsh = `nsenter --net=/run/netns/${lab.name} ${withNames} env $(cat ${lab.folder}/environment)`;
  const doctor =
    traits.seenFrom === "host"
      ? `${enter(seatOf(traits))} env -i PATH=$PATH HOME=${homeOnHost} ${programOnHost.join(" ")} doctor`
      : `${overSsh} node dist/cli/main.js doctor ${everyHost(hosts, traits).join(" ")}`;
  return [...hosts.hostedMembers.map((member) => `${member}: ${enter(member)}`), `operator: ${doctor}`].join("\n");
}
