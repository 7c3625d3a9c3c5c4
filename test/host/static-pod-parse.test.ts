/** Reads what the scripts print about a static pod and its node. */
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { Sections } from "../../src/adapters/host/observe/observe-sections.ts";
import { factsIn } from "../../src/adapters/host/places/static-pod/observe.ts";
import { questionFor } from "../../src/engine/observe/question.ts";
import { kubeadmSpec } from "../fake/kubeadm/kubeadm-world.ts";

const spec = kubeadmSpec();
const question = questionFor(spec, spec.members[0]!, []);
const manifest = "/etc/kubernetes/manifests/etcd.yaml";

function parse(printed: Readonly<Record<string, string>>): ReturnType<typeof factsIn> {
  const sections = Object.entries(printed).map(([key, text]) => ({ key, words: [], body: Buffer.from(text) }));
  return factsIn(new Sections(sections), question);
}

describe("a pod", () => {
  it("runs, with the times of its data and its marker", () => {
    const pod =
      "state running\nrestarts 2\nkubelet yes\nplaced 77-noon\ndata-since 1700\nrestored yes\nmarked-at 1800\n";
    expect(parse({ pod })).toMatchObject({
      service: { installed: true, state: "running", restarts: 2, config: "kubeadm", invocation: "77-noon" },
      node: { manifest: "placed", hasKubelet: true, isRestored: true, dataSince: 1_700_000, markedAt: 1_800_000 },
    });
  });

  it("is stopped, and its manifest is read where it lies", () => {
    expect(parse({ pod: "state stopped\n", "stopped-manifest": "kind: Pod\n" })).toMatchObject({
      service: { installed: true, state: "stopped", config: undefined },
      node: { manifest: "stopped", hasKubelet: false },
      texts: { [manifest]: "kind: Pod\n" },
    });
  });

  it("has failed, with the end of its log", () => {
    const { service } = parse({ pod: "state failed\nplaced 1\n", log: "panic: lost\n" });
    expect(service).toMatchObject({ state: "failed", config: undefined, logTail: ["panic: lost"] });
  });

  it("is not installed without a manifest", () => {
    expect(parse({ pod: "state stopped\n" })).toMatchObject({
      service: { installed: false, enabled: false },
      node: { manifest: "absent" },
    });
  });

  it.each(["0", "-", "?", "%W", "1e9"])("has data of unknown age when stat prints %s", (time) => {
    expect(parse({ pod: `data-since ${time}\n` }).node?.dataSince).toBeUndefined();
  });
});

it("the control plane has the programs with a manifest or a process", () => {
  const printed =
    "kube-apiserver placed 12\nkube-controller-manager stopped \nkube-scheduler absent \nother absent 14\n";
  expect(parse({ "control-plane": printed }).node?.controlPlane).toEqual([
    { program: "kube-apiserver", manifest: "placed", runs: true },
    { program: "kube-controller-manager", manifest: "stopped", runs: false },
    { program: "other", manifest: "absent", runs: true },
  ]);
});

it.each<[Record<string, string>, string, string?]>([
  [{ readyz: "HTTP/1.1 200 OK\r\n\r\nok" }, "yes"],
  [
    { readyz: "HTTP/1.0 500 Error\r\n\r\n[+]ping ok\n[-]etcd failed: withheld\n[-]informer-sync failed\n" },
    "no",
    "/readyz answers 500, for etcd, informer-sync",
  ],
  [{ readyz: "HTTP/1.1 403 Forbidden\r\n" }, "no", "/readyz answers 403"],
  [{ readyz: "HTTP/1.1 401 Unauthorized\r\n" }, "unknown", "it refuses /readyz without credentials"],
  [{ readyz: "" }, "no", "it runs, and does not answer /readyz"],
  [{ readyz: "a page that quotes\nHTTP/1.1 200 OK\n" }, "no", "it runs, and does not answer /readyz"],
  [{ readyz: "", "api-server-log": "" }, "no", "it does not run"],
  [{ readyz: "", "api-server-log": "first\nbad flag\n" }, "no", "it does not run; its log ends with: bad flag"],
  [{}, "unknown", "the node has neither curl nor openssl to ask it"],
])("the API server after %j is ready: %s", (printed, ready, why) => {
  expect(parse(printed).node?.apiServer).toEqual({ ready, why });
});

it("any output gives a state that is known, and a number of restarts", async () => {
  const keys = fc.constantFrom("pod", "control-plane", "readyz", "api-server-log", "process", "log", "manifest-copies");
  const lines = fc.tuple(fc.constantFrom("", "state ", "restarts ", "data-since "), fc.string({ unit: "binary" }));
  const texts = fc.array(lines).map((all) => all.map((line) => line.join("")).join("\n"));
  await fc.assert(
    fc.property(fc.dictionary(keys, texts), (printed) => {
      const { state, restarts } = parse(printed).service;
      return ["running", "starting", "failed", "stopped"].includes(state) && Number.isInteger(restarts);
    }),
  );
});
