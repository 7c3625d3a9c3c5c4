import { expect, test } from "vitest";
import { layouts as kind } from "../cases/kinds/layouts.ts";
import { optionsOf } from "../cases/options.ts";
import { caseNamed, drawnCase, plainLayout } from "./generate.ts";
import { apiServerForms, flannelForms, localEndpoints, operations, remoteEndpoints } from "./layout.ts";
import { apiServerDefinition, flannelDefinition } from "./owners-files.ts";

const seeds = (from: number, count: number): number[] => Array.from({ length: count }, (_, at) => from + at);
const layouts = seeds(1, 99).map((seed) => drawnCase(seed).layout);

test("thirty seeds in a row have each operation six times", () => {
  const drawn = seeds(17, 30).flatMap((seed) => drawnCase(seed).operations);
  expect(operations.map((operation) => drawn.filter((one) => one === operation).length)).toEqual([6, 6, 6, 6, 6]);
});

test("the draws have every form and every kind of endpoints, for both clients", () => {
  const endpoints = new Set([...remoteEndpoints, ...localEndpoints]);
  expect(new Set(layouts.map(({ apiServer }) => apiServer.form))).toEqual(new Set(apiServerForms));
  expect(new Set(layouts.map(({ flannel }) => flannel.form))).toEqual(new Set(flannelForms));
  expect(new Set(layouts.map(({ apiServer }) => apiServer.endpoints))).toEqual(endpoints);
  expect(new Set(layouts.map(({ flannel }) => flannel.endpoints))).toEqual(endpoints);
});

test("a client on a host without a member neither dials nor requires one there", () => {
  const apart = layouts.flatMap(({ hosts, apiServer, flannel }) => (hosts === "apart" ? [apiServer, flannel] : []));
  expect(new Set(apart.map(({ endpoints }) => endpoints))).toEqual(new Set(remoteEndpoints));
  expect(new Set(apart.map(({ onEtcd }) => onEtcd))).toEqual(new Set(["none", "After", "Wants"]));
});

test.each(apiServerForms.filter((form) => form !== "delivered"))("the form %s names the endpoints once", (form) => {
  const layout = { ...plainLayout, apiServer: { ...plainLayout.apiServer, form } };
  const { files, startFile } = apiServerDefinition(layout, ["https://a:1", "https://b:1"], "10.0.0.1");
  expect(Object.values(files).join().split("https://a:1,https://b:1")).toHaveLength(2);
  expect(files[startFile]).toMatch(/^ExecStart=\//m);
});

test("flannel's own prefix is named nowhere, and another one is", () => {
  const { layout } = caseNamed("B5");
  const textWith = (prefix: string): string => Object.values(flannelDefinition({ ...layout, prefix }, []).files).join();
  expect(textWith("/coreos.com/network")).not.toMatch(/prefix/i);
  expect(textWith("/other")).toContain("FLANNELD_ETCD_PREFIX=/other\n");
});

test("the options choose seeds and fixed cases", () => {
  expect(optionsOf(kind, ["--from", "7", "--cases", "2"]).cases).toEqual([drawnCase(7), drawnCase(8)]);
  expect(optionsOf(kind, ["--only", "B2,7", "--every-operation"]).cases).toMatchObject([
    { id: "B2", operations },
    { id: "7", operations },
  ]);
  expect(() => optionsOf(kind, ["--only", "B9"])).toThrow('"B9" is no seed');
});
