/** The whole time of `quorate doctor` on three Linux hosts, of which one drops every packet. */
import type { Diagnosis } from "../../src/engine/diagnosis/diagnosis.ts";
import { createLab } from "../../test/lab/lab.ts";
import { Operator } from "../../test/lab/operator.ts";
import { said } from "../../test/support/ended.ts";
import type { Case } from "../cases.ts";
import { figureOf } from "./doctor.ts";

const dropAll = "add table inet gone; add chain inet gone in { type filter hook input priority 0; policy drop; }";

export const doctorHosts: Case = {
  name: "doctor-hosts",
  title: "doctor judges three members while one host is unreachable",
  needsLab: true,
  runs: 3,
  async measure(runs) {
    const lab = await createLab();
    try {
      const operator = await Operator.of(lab);
      const up = await operator.quorate(["up", "--yes"]);
      const [, gone] = lab.hosts;
      if (up.code !== 0 || gone === undefined) throw new Error(said(up));
      await gone.must(`nft '${dropAll}'`);
      const times: number[] = [];
      for (let run = 0; run < runs; run += 1) {
        const ended = await operator.quorate(["doctor", "--json"]);
        const { diagnosis } = JSON.parse(ended.stdout) as { readonly diagnosis?: Diagnosis };
        if (diagnosis?.findings[0]?.members.join() !== gone.name) throw new Error(`doctor is wrong: ${said(ended)}`);
        times.push(ended.took);
      }
      return [
        figureOf("doctor-unreachable", times, "`quorate doctor` on three hosts, of which one drops every packet"),
      ];
    } finally {
      await lab.destroy();
    }
  },
};
