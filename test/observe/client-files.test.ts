/** The edits of kubeadm's files, as people and tools write them. A YAML parser judges the result. */
import { describe, expect, test } from "vitest";
import { parse } from "yaml";
import { withEtcdFlags } from "../../src/engine/observe/clients/api-server-manifest.ts";
import { etcdFlagsIn, overridesIn } from "../../src/engine/observe/clients/etcd-flags.ts";
import { externalEtcdIn, withExternalEtcd } from "../../src/engine/observe/clients/external-etcd.ts";

const flags = { endpoints: ["https://d:2379", "https://[fd00::5]:2379"], ca: "/ca", cert: "/cert", key: "/key" };
const override = "--etcd-servers-overrides=/events#https://x:2379;https://y:2379";

const pod = (command: string) =>
  `# mine\nspec:\n  containers:\n  - name: proxy\n    command: [--etcd-servers=other]\n  - name: kube-apiserver\n${command}\n`;
const items = (...lines: string[]) => pod(["    command:", ...lines.map((line) => `    - ${line}`)].join("\n"));

const manifests = {
  plain: items("--etcd-cafile=/old", "--etcd-servers=http://a:2379 # three", override),
  quoted: items(`'--etcd-servers=http://a:2379'`, `"${override}"`),
  "two items": items("--etcd-servers", "http://a:2379", override),
  folded: items(">-\n      --etcd-servers=http://a:2379", override),
  flow: pod(`    args: [--etcd-servers=http://a:2379, "${override}"]`),
  CRLF: items("--etcd-servers=http://a:2379", override).replaceAll("\n", "\r\n"),
  BOM: `\uFEFF${items("--etcd-servers=http://a:2379", override)}`,
  JSON: JSON.stringify(parse(items("--etcd-servers=http://a:2379", override)), undefined, 2),
};

describe("a manifest", () => {
  test.each(Object.entries(manifests))("%s: gets the flags, and keeps every other line", (_style, text) => {
    const edited = withEtcdFlags(text, flags) ?? "";
    const [proxy, { command, args = command }] = parse(edited).spec.containers;
    expect(proxy.command).toEqual(["--etcd-servers=other"]);
    expect(args.join(" ").replace("servers h", "servers=h")).toBe(
      `--etcd-cafile=/ca --etcd-certfile=/cert --etcd-keyfile=/key --etcd-servers=${flags.endpoints.join()} ${override}`,
    );
    const others = text.split("\n").filter((line) => !/a:2379|old|>-/.test(line));
    expect(edited.split("\n")).toEqual(expect.arrayContaining(others));
  });

  test.each([
    ["a shell's command", items("sh", "-c", "kube-apiserver --etcd-servers=http://a:2379")],
    ["a repeated flag", items("--etcd-servers=http://a:2379", "--etcd-servers=http://b:2379")],
    ["no YAML", "spec: [\n"],
    ["nothing", ""],
  ])("with %s is not edited", (_what, text) => expect(withEtcdFlags(text, flags)).toBeUndefined());
});

test("overrides are no endpoints", () => {
  expect(etcdFlagsIn("kubeadm", [override])).toBeUndefined();
  expect(overridesIn([override])).toEqual([["https://x:2379", "https://y:2379"]]);
});

test("flanneld's flags win over its variables", () => {
  const variables = { FLANNELD_ETCD_ENDPOINTS: "https://b:2379", FLANNELD_ETCD_CAFILE: "/ca" };
  const words = ["flanneld", "-etcd-endpoints", "https://a:2379/"];
  expect(etcdFlagsIn("flannel", words, variables)).toEqual({ endpoints: ["https://a:2379"], ca: "/ca" });
});

describe("kubeadm's configuration", () => {
  const rest = 'apiServer:\n  extraArgs:\n  - name: v\n    value: "010"\ndns: {}\nproxy:\n  disabled: true\nx: null\n';
  const configuration = (more = "") => `${rest}etcd:\n  external:\n    endpoints:\n    - https://a:2379\n${more}`;

  test("changes only in etcd.external", () => {
    const edited = withExternalEtcd(configuration('    caFile: ""\n'), flags);
    expect(edited.slice(0, rest.length)).toBe(rest);
    const external = { endpoints: flags.endpoints, caFile: "/ca", certFile: "/cert", keyFile: "/key" };
    expect(parse(edited).etcd).toEqual({ external });
  });

  test.each([
    ["https://a:2379", flags.endpoints],
    ["http://a:2381", ["http://d:2381", "http://[fd00::5]:2381"]],
    ["http://balancer:2381", ["http://balancer:2381"]],
  ])("with httpEndpoints %s gets %j", (present, expected) => {
    const edited = withExternalEtcd(configuration(`    httpEndpoints: [${present}]\n`), flags);
    expect(parse(edited).etcd.external.httpEndpoints).toEqual(expected);
  });

  test("of a stacked cluster has no external etcd", () => {
    expect(externalEtcdIn("etcd:\n  local: { dataDir: /var/lib/etcd }\n")).toBeUndefined();
  });
});
