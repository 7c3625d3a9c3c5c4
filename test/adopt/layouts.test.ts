/** Reads clusters that common tools and guides build, and checks the cluster file that `adopt` writes. */
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { adoptionLines } from "../../src/render/adoption-text.ts";
import { plain } from "../../src/render/style.ts";
import { setUpAdopt, type AdoptSetup, type AdoptOptions } from "./adopting.ts";
import { debian, etcdadm, kubeadmPod, kubeadmUnit, kubespray, tutorial } from "./layouts.ts";

let setup: AdoptSetup;
beforeAll(() => {
  setup = setUpAdopt();
});
afterAll(() => setup.remove());

const caKey: AdoptOptions = { trust: { cert: undefined, key: undefined, caKey: "ca-key.pem" } };
const cases: readonly [string, typeof tutorial, AdoptOptions][] = [
  ["tutorial", tutorial, {}],
  ["kubespray", kubespray, caKey],
  ["kubeadm-pod", kubeadmPod, { trust: "none" }],
  ["kubeadm-unit", kubeadmUnit, caKey],
  ["debian", debian, { trust: "none", scheme: "http" }],
  ["etcdadm", etcdadm, caKey],
];

describe("a cluster as it is built with", () => {
  test.each(cases)("%s", async (name, make, how) => {
    const adoption = await setup.adopt(make(setup.certificates), how);
    const problems = adoption.problems.map(
      ({ code, member, severity, message }) => `${severity} ${code} ${member ?? "-"}: ${message}`,
    );
    const page = [...adoptionLines(adoption, { style: plain, width: 80 }), ...problems, "", adoption.text];
    await expect(page.join("\n")).toMatchFileSnapshot(`__golden__/${name}.txt`);
  });

  test.each(cases)("%s, without reading a key", async (_, make, how) => {
    const adoption = await setup.adopt(make(setup.certificates), how);
    expect([...adoption.readPaths].filter((path) => /key|\.pem$|\.crt$/.test(path))).toEqual([]);
    const read = adoption.members.map(({ certificates, flags, process, sources }) => ({
      certificates,
      flags,
      process,
      sources,
    }));
    expect(JSON.stringify(read)).not.toContain("PRIVATE KEY");
  });
});
