/** The program itself does not run on this host, or has a bug. */
import { byHand, command, onlyIf, otherwise } from "../../../../base/errors/advice.ts";
import type { Remedy } from "../../../../base/errors/remedy.ts";
import { known, line } from "../../../../platforms/words.ts";
import type { Judge } from "../../finding.ts";
import { eventsOfLastRun, goesOn, spanOf } from "../log-events.ts";
import type { Ending, Reason } from "./ending.ts";
import { alsoIf, salvage } from "./salvage.ts";

export const wrongArchitecture: Ending = {
  id: "wrong-architecture",
  texts: ["exec format error", "ETCD_UNSUPPORTED_ARCH"],
  cause: "the binary or image is for another CPU, or this version does not support the host's",
  remedy: "use a build for this architecture",
  explain: ({ member, event, start }) => {
    const arch = event?.fields["arch"];
    const fault = arch === undefined ? "is built for another CPU" : "refuses the architecture of its host";
    return {
      clause: `its etcd ${fault}`,
      what: `the etcd of ${member.name} ${fault}`,
      remedies: [
        arch === undefined
          ? byHand`install the binary or image for the architecture that ${command("uname", "-m")} prints on its host`
          : byHand`set ETCD_UNSUPPORTED_ARCH=${arch} in its environment, or use a version that supports it`,
        start,
      ],
      restoreIsUseless: true,
    };
  },
};

const failedSteps: Readonly<Record<string, string>> = {
  EXEC: "the program in ExecStart is missing, or may not be executed",
  CHDIR: "its WorkingDirectory is missing",
  USER: "its User does not exist, or systemd cannot switch to it",
  USER_NAMESPACE: "its unit has PrivateUsers, and its host allows no user namespace",
  GROUP: "its Group does not exist",
  "": "its program or its EnvironmentFile is missing, or may not be read",
};

/** A wrong mode or label gives "Permission denied". fapolicyd answers "Operation not permitted" for an unknown program. */
function forbiddenProgram(name: string, path: string, start: Remedy): Reason {
  const trust = line("fapolicyd-cli", "--file", "add", known(path, "PROGRAM"));
  const update = command("fapolicyd-cli", "--update");
  return {
    clause: "its host forbids its program, as fapolicyd does with one that is from no package",
    what: `the host of ${name} forbids its program, as fapolicyd does with one that is from no package`,
    certainty: "likely",
    remedies: [byHand`on its host, make fapolicyd trust the program with ${trust} and ${update}`, start],
    restoreIsUseless: true,
  };
}

export const notExecuted: Ending = {
  id: "not-executed",
  texts: ["Failed at step EXEC", "status=203/EXEC", "status=200/CHDIR", "Failed to load environment files"],
  cause:
    "systemd cannot run etcd: its program, user, working directory or environment file is missing, or fapolicyd forbids the program",
  remedy: "create it, or correct the unit",
  explain: ({ member, event, start }) => {
    const forbidden = event?.fields["forbidden"];
    if (forbidden !== undefined) return forbiddenProgram(member.name, forbidden, start);
    const step = event?.fields["step"] ?? "";
    const fault = failedSteps[step] ?? `its unit fails at the step ${step}`;
    return {
      clause: `systemd cannot run it: ${fault}`,
      what: `systemd cannot run ${member.name}: ${fault}`,
      remedies: [
        step === "USER_NAMESPACE"
          ? byHand`take PrivateUsers out of the unit and reload systemd, or raise user.max_user_namespaces`
          : byHand`create it, correct its mode or SELinux label, or correct the unit and reload systemd`,
        start,
      ],
      restoreIsUseless: true,
    };
  },
};

/** From etcd's changelog and its issues 13494, 13466 and 12288. */
const bugs: Readonly<Record<string, string>> = {
  "tx closed": "a bug of etcd 3.5.0 and 3.5.1, at the first start after it has received a snapshot",
  "removal of unknown": "a bug of etcd, known from 3.5.0: it replays the removal of a member that is already gone",
};

export const knownBug: Ending = {
  id: "known-bug",
  texts: ["assertion failed: tx closed", "unexpected removal of unknown remote peer", "removed all voters"],
  cause: "a bug of this version of etcd",
  remedy: "install the newest patch release of its minor version; never force a new cluster on a learner",
  explain: ({ evidence, member, event, start }) => {
    const bug = event?.fields["bug"] ?? "";
    if (bug === "removed all voters")
      return {
        clause: "force-new-cluster has left it without a voter",
        what: `${member.name} is a learner, so force-new-cluster has left it without a voter`,
        certainty: "likely",
        remedies: [
          byHand`use force-new-cluster on the data of a voter instead`,
          ...alsoIf("only the learner's data is left", salvage(evidence, member)),
        ],
      };
    const clause = `has hit ${bugs[bug] ?? "a bug of etcd"}`;
    const upgrade = byHand`install the newest patch release of its minor version`;
    const isCuredByRestart = bug === "tx closed";
    return {
      clause: `it ${clause}`,
      what: `${member.name} ${clause}`,
      certainty: "likely",
      remedies: isCuredByRestart ? [start, upgrade] : [upgrade, start],
      restoreIsUseless: isCuredByRestart || undefined,
    };
  },
};

/** From etcd's issues 19557 and 20793. */
export const tooManyLearners: Ending = {
  id: "too-many-learners",
  texts: ["membership: too many learner members in cluster"],
  cause: "3.6 reads the members from the database, in which 3.5.1 to 3.5.19 did not store the promotion of a learner",
  remedy: "go back to 3.5, and move all members to its newest patch release before the upgrade",
  explain: ({ member: { name }, start }) => ({
    clause: "its database lists too many learners",
    what: `the database of ${name} lists too many learners: as a rule voters, whose promotion an old 3.5 did not store`,
    certainty: "likely",
    remedies: [
      ...[
        byHand`start it with etcd 3.5 again`,
        byHand`move every member to 3.5.32 or later, which corrects the list, and only then upgrade`,
      ].map((remedy) => onlyIf("it is being upgraded from 3.5", remedy)),
      ...[byHand`promote or remove learners, or raise its max-learners`, start].map(otherwise),
    ],
    restoreIsUseless: true,
  }),
};

/** From etcd's issue 20495. A new cluster logs the same for a moment. */
export const storageVersionUnknown: Judge = {
  id: "storage-version-unknown",
  texts: ["missing confstate information", "failed to update storage version"],
  cause: "3.6.0 to 3.6.4 miss a field in a database from 3.4 or older, and log that again and again; the member serves",
  remedy: "install 3.6.5 or later",
  judge: (evidence) =>
    evidence.members.flatMap((member) => {
      const events = eventsOfLastRun(member, "storage-version-unknown");
      const last = events.at(-1);
      if (last === undefined || !goesOn(evidence, member, events)) return [];
      const { name } = member;
      return {
        ...spanOf(events),
        members: [name],
        symptom: `${name} does not update its storage version`,
        impact: "note",
        certainty: "likely",
        what: `${name} logs "missing confstate information": a bug of 3.6.0 to 3.6.4 with data from 3.4, which fails no request`,
        evidence: [`log of ${name}: ${last.text}`],
        remedies: [onlyIf("the lines go on", byHand`install etcd 3.6.5 or later`)],
      };
    }),
};

export const learnerRefused: Judge = {
  id: "learner-refused",
  texts: ["Validation on configuration change failed", "too many learner members in cluster"],
  cause: "a member counts a learner too many; after an upgrade from 3.5, one that was promoted may still count",
  remedy: "compare the member lists; rebuild a member whose list differs",
  judge: ({ members }) =>
    members.flatMap((member) => {
      const event = eventsOfLastRun(member, "learner-refused").at(-1);
      if (event === undefined || member.api !== undefined || /^3\.[0-5]\./.test(member.version ?? "")) return [];
      const { name } = member;
      return {
        ...spanOf([event]),
        members: [name],
        symptom: `${name} has refused a new learner`,
        impact: "risk",
        certainty: "possible",
        what: `${name} counts a learner that the others have promoted, a bug of upgrades from 3.5 to 3.6`,
        test: "compare etcdctl member list at each member; if all agree, there was a second learner indeed",
        evidence: [`log of ${name}: ${event.text}`],
        remedies: [{ kind: "replace-member", member: name, if: "its member list differs from the others'" }],
      };
    }),
};
