/** An operator who is far away builds a cluster on three new hosts. */
import type { Operator } from "../../test/lab/operator.js";
import { runTutorial, tutorialCertificates } from "../anchors/hosts.js";
import type { Case } from "../cases.js";
import { figuresOf } from "../far/figures.js";
import { Link, type Crossing } from "../far/link.js";
import { takeTurns } from "../measure.js";
import { cacheBinaries, operatorOf, up, withLab } from "./hosts.js";

export const farUp: Case = {
  name: "far-up",
  title: "three new Linux hosts, over a slow link",
  needsLab: true,
  followsRelease: true,
  runs: 5,
  async measure(runs) {
    await cacheBinaries();
    const taken = await takeTurns(
      runs,
      () => onNewHosts((operator) => () => up(operator)),
      () =>
        onNewHosts(({ lab, etcd }) => {
          const certificates = tutorialCertificates(lab);
          return () => runTutorial(lab, etcd, certificates);
        }),
    );
    return figuresOf("far-up", 0.35, "`quorate up` with authentication ÷ the tutorial's steps as a script", taken);
  },
};

/** @param prepare returns what is measured */
const onNewHosts = (prepare: (operator: Operator) => () => Promise<number>): Promise<Crossing> =>
  withLab(async (lab) => {
    const link = await Link.to(lab);
    return link.measure(prepare(await operatorOf(link.far)));
  });
