/** Local clusters are broken. quorate must get back what etcd's own tools get. */
import { testEtcdLacks } from "../../../scripts/test-etcd.mjs";
import { caseOf, describeCase, type RescueCase } from "../../rescue/cases.ts";
import { runCase, versions } from "../../rescue/trial.ts";
import { wholeNumber, type Kind, type Named } from "../kind.ts";

const draw = (seed: number): RescueCase & Named => ({ ...caseOf(seed, versions), id: String(seed) });

export const rescue: Kind<RescueCase & Named> = {
  name: "rescue",
  jobs: 5,
  isOfCheckout: true,
  draw,
  named: (id) => draw(wholeNumber("only", id)),
  describe: describeCase,
  lacks: testEtcdLacks,
  open: () => ({ run: (one, { transcript }) => runCase(one, transcript) }),
};
