/** An operator who is far away builds a cluster on three new hosts. */
import type { Operator } from "../../test/lab/operator.ts";
import { runTutorial, tutorialCertificates } from "../anchors/hosts.ts";
import type { Case } from "../cases.ts";
import { figuresOf } from "../far/figures.ts";
import { Link, type Crossing } from "../far/link.ts";
import { takeTurns } from "../measure.ts";
import { cacheBinaries, operatorOf, up, withLab } from "./hosts.ts";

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
