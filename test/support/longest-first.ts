/** Runs slow test files first, so that no single slow file runs alone at the end. */
import { BaseSequencer, type TestSpecification } from "vitest/node";

/** Files that take a minute or more on an idle machine, the slowest first. */
const long = [
  ...["scenarios/killed", "scenarios/lost-host", "scenarios/faults", "proof/proof", "properties/small-worlds"],
  ...[
    "package/install",
    "recovery/quorum.e2e",
    "recovery/killed",
    "releases/clusters",
    "releases/stored",
    "trust/expired",
    "rescue/rescue",
    "changes/restore",
    "archive/replay",
    "web/page",
    "changes/versions",
    "trust/revoked",
    "trust/killed",
    "changes/killed",
    "trust/renewal",
    "trust/rotation",
    "auth/auth",
    "auth/killed",
    "trust/plaintext",
    "trust/shared",
    "auth/changes",
    "maintenance/alarm",
  ],
  ...["maintenance/killed", "cluster-file/translate"],
  ...[
    "lab/disasters-",
    "lab/changes-upkeep",
    "lab/crash",
    "lab/changes-",
    "lab/adopt",
    "lab/bad-luck",
    "lab/up-root",
    "lab/drift",
  ],
];

const place = ({ moduleId }: TestSpecification): number => {
  const index = long.findIndex((part) => moduleId.includes(`/test/${part}`));
  return index < 0 ? long.length : index;
};

export class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const usual = await super.sort(files);
    return usual.sort((one, other) => place(one) - place(other));
  }
}
