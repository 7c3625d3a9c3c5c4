import { execFileSync } from "node:child_process";
import { expect, test } from "vitest";
import { QuorateError, QuorateErrors } from "../../src/base/errors/errors.ts";
import { parseEnvironmentFile } from "../../src/cluster-file/environment-file.ts";
import { readEnvironment, tutorialVariables } from "../../src/cluster-file/environment.ts";

/** The tutorial's environment.sh, with a secret that must not be read. */
const script = `#!/usr/bin/bash

# TLS Bootstrapping
BOOTSTRAP_TOKEN="41f7e4ba8b7be874fcff18bf5cf41a7c"
head -c 16 /dev/urandom | od -An -t x

SERVICE_CIDR="10.254.0.0/16"
CLUSTER_CIDR='172.30.0.0/16' # Pods
export NODE_PORT_RANGE="8400-9000"
export A=10.64.3.7 
export NODE_IPS="$A 10.64.3.8 \${B}"
B=10.66.3.86
export ETCD_ENDPOINTS="https://$A:2379,https://10.64.3.8:2379,https://10.66.3.86:2379"
export FLANNEL_ETCD_PREFIX="/kubernetes/network"
export ETCD_NODES=etcd-host0=https://10.64.3.7:2380,etcd-host1=https://10.64.3.8:2380,etcd-host2=https://10.66.3.86:2380
export PATH=/root/local/bin:$PATH
TODAY=$(date)
`;

const values = (text: string, requested: readonly string[] = tutorialVariables): Record<string, string> =>
  Object.fromEntries(
    Object.entries(parseEnvironmentFile(text, "environment.sh", requested)).map(([name, { value }]) => [name, value]),
  );

test("reads only the requested variables of the tutorial's environment.sh, without a shell", () => {
  expect(parseEnvironmentFile(script, "environment.sh", tutorialVariables)).toEqual({
    SERVICE_CIDR: { value: "10.254.0.0/16", line: 7 },
    CLUSTER_CIDR: { value: "172.30.0.0/16", line: 8 },
    NODE_IPS: { value: "10.64.3.7 10.64.3.8 10.66.3.86", line: 11 },
    ETCD_ENDPOINTS: { value: "https://10.64.3.7:2379,https://10.64.3.8:2379,https://10.66.3.86:2379", line: 13 },
    FLANNEL_ETCD_PREFIX: { value: "/kubernetes/network", line: 14 },
    ETCD_NODES: {
      value: "etcd-host0=https://10.64.3.7:2380,etcd-host1=https://10.64.3.8:2380,etcd-host2=https://10.66.3.86:2380",
      line: 15,
    },
  });
});

test.each([
  ['X="a b"', "a b"],
  ["X='$HOME'", "$HOME"],
  ["X=\"a\"b'c'", "abc"],
  ['X="say \\"hi\\""', 'say "hi"'],
  ["X=a#b # remark", "a#b"],
  ["X=", ""],
  ["X=a;", "a"],
  ["X=$X", ""],
  ["\uFEFFX=a\r\nY=b", "a"],
  ["X=1\nX=2", "2"],
  ["# a remark\rX=a\rY=b", "a"],
  ["export X=(a 'b' \"c\")", "a b c"],
  ["declare -ax X=(\n  a # it's the first\n  b\n)", "a b"],
  ["A=(a b)\nA+=(c)\nX=${A[2]},$A,${A[@]}", "c,a,a b c"],
  ['X=a\nX="$X b"', "a b"],
  ["A=1\nX=$A\nA=2", "1"],
  ["export A=1 X=2", "2"],
  ["A=1; export X=2", "2"],
  ['X="a,\\\nb"', "a,b"],
  ['X="\\$HOME"', "$HOME"],
])("reads %j as %j", (text, value) => {
  expect(values(text, ["X"])).toEqual({ X: value });
});

test.each([
  "X=$(hostname)",
  "X=`hostname`",
  "X=${Y:-z}",
  'X="$(hostname -i)"',
  "X=a && b",
  "X=(a $(b))",
  "X=(a",
  "X[1]=a",
  "X = a",
  'X="open',
  "export X = a",
  "export X=10.0.0.1 10.0.0.2",
  "X=a true",
  "X=a &",
  "X=(10.0.0.{1..3})",
])("refuses %j, which needs a shell, and names its line", (text) => {
  expect(() => parseEnvironmentFile(`# first\n${text}\n`, "environment.sh", ["X"])).toThrow(
    expect.objectContaining({
      code: "E_ENVIRONMENT",
      details: expect.objectContaining({ where: "environment.sh", line: 2 }) as object,
    }) as Error,
  );
});

test.each([
  ["if [ -d /d ]; then\n  X=a\nelse\n  X=b\nfi", 4, "`if` in line 1"],
  ["X=a\nif true; then X=b; fi", 2, "`if` in line 2"],
  ["case $H in\n  a) A=1 ;;\n  (*) A=2 ;;\nesac\nX=$A", 3, "`case` in line 1"],
  ["X=a\n[ -d /d ] && X=b", 2, "`&&` in line 2"],
  ["X=a\n[ -d /d ] ||\n  export X=b", 3, "`||` in line 2"],
  ["X=a\nf() {\n  X=b\n}", 3, "`{` in line 2"],
  ["X=a\nfunction f {\n  X=b\n}", 3, "`{` in line 2"],
  ["X=()\nfor i in 1 2; do\n  X+=($i)\ndone", 3, "`for` in line 2"],
  ["X=a\n(\n  X=b\n)", 3, "`(` in line 2"],
  ["X=a\nunset X", 2, "only a shell"],
  ["read -r A </etc/a\nX=$A", 1, "only a shell"],
  ["source ./base.sh\nX=${BASE}/etcd/data", 2, "needs BASE, which the `source` in line 1"],
  ["[ -f b ] && . b\nX=$BASE/etcd\nBASE=/a", 2, "needs BASE, which the `.` in line 1"],
])("refuses %j, whose value depends on what a shell does", (text, line, words) => {
  expect(() => values(text, ["X"])).toThrow(words);
  expect(() => values(text, ["X"])).toThrow(expect.objectContaining({ details: expect.objectContaining({ line }) }));
});

test.each([
  "if true; then\n  X=b\nfi\nX=a",
  "case $H in\n  b) echo fi ;;\nesac\nX=a",
  "f() { echo; }\ntrue && { echo; }\nX=a",
  "true && echo if\n\nX=a",
  "set -e; X=a",
  "export A X=a",
  "X=a\ncat <<'END'\nX=b\nif it's\nEND\n",
  'X=a\necho "\nX=b\n"',
  `A="$(echo "it's" | tr -d ')')"\n(( 1 << 2 ))\n# if it's\nX=a`,
  "source /etc/profile\nA=a\nX=$A",
  "A=fd00\nX=https://[$A::3]:2379,https://[fd00::4]:2379",
  "X=a; echo b",
  "X=\"a\\b\"$'\\t'c\\ d",
])("reads %j as bash does", (text) => {
  const ofBash = execFileSync("bash", ["-c", `source() { :; }\n{\n${text}\n} >/dev/null\nprintf %s "$X"`]);
  expect(values(text, ["X"])).toEqual({ X: String(ofBash) });
});

test("refuses a value that doubles with every line", () => {
  expect(() => values(`X=a\n${"X=$X$X\n".repeat(60)}`, ["X"])).toThrow("unfolds to more than 65536 characters");
});

test("ignores shell syntax in variables that are not requested", () => {
  expect(values("X=$(hostname)\nY=1\n", ["Y"])).toEqual({ Y: "1" });
});

test("expands variables of the calling environment", () => {
  expect(parseEnvironmentFile("X=$HOST", "f", ["X"], { HOST: "a" })["X"]?.value).toBe("a");
});

const nodes = "a=https://10.0.0.1:2380,b=https://10.0.0.2:2380,c=https://10.0.0.3:2380";

test("takes the members from ETCD_ENDPOINTS when nothing else names them", () => {
  expect(readEnvironment({ ETCD_ENDPOINTS: "https://10.0.0.1:2379,https://10.0.0.2:4000" }, "here", true)).toEqual({
    members: [
      { name: "etcd-host0", address: "10.0.0.1" },
      { name: "etcd-host1", address: "10.0.0.2", client: { port: "4000" } },
    ],
  });
});

test("reads members, addresses and peer ports from ETCD_NODES, and client ports from ETCD_ENDPOINTS", () => {
  const ETCD_NODES = "a=https://10.0.0.1:2380,b=https://10.0.0.2:4001,c=https://[fd00::3]:2380";
  const ETCD_ENDPOINTS = "https://10.0.0.1:4000,https://10.0.0.2:2379,https://[fd00::3]:2379";
  expect(readEnvironment({ ETCD_NODES, ETCD_ENDPOINTS, CLUSTER_CIDR: "10.1.0.0/16" }, "here")).toEqual({
    members: [
      { name: "a", address: "10.0.0.1", client: { port: "4000" } },
      { name: "b", address: "10.0.0.2", peer: { port: "4001" } },
      { name: "c", address: "fd00::3" },
    ],
    consumers: { "cluster-cidr": "10.1.0.0/16" },
  });
});

test("with NODE_IPS alone, uses the tutorial's names, and NODE_NAME for this machine", () => {
  expect(
    readEnvironment({ NODE_IPS: "10.0.0.1  10.0.0.2 10.0.0.3", NODE_NAME: "boss", NODE_IP: "10.0.0.2" }, "here")
      ?.members,
  ).toEqual([
    { name: "etcd-host0", address: "10.0.0.1" },
    { name: "boss", address: "10.0.0.2" },
    { name: "etcd-host2", address: "10.0.0.3" },
  ]);
});

test("turns TLS off for http URLs", () => {
  expect(readEnvironment({ ETCD_NODES: nodes.replaceAll("https", "http") }, "here")?.tls).toBe("off");
});

test("returns undefined for an environment without members", () => {
  expect(readEnvironment({ CLUSTER_CIDR: "10.1.0.0/16" }, "here")).toBeUndefined();
});

function problems(environment: Parameters<typeof readEnvironment>[0]): string[] {
  try {
    readEnvironment(environment, "environment.sh");
  } catch (error) {
    if (error instanceof QuorateErrors)
      return error.problems.map(
        (problem: QuorateError) =>
          `${problem.code} ${problem.details.where} ${problem.message} | found ${problem.details.found}`,
      );
    throw error;
  }
  return [];
}

test.each([
  [{ ETCD_NODES: "10.0.0.1:2380" }, 'ETCD_NODES: "10.0.0.1:2380" is not NAME=URL | found 10.0.0.1:2380'],
  [{ ETCD_NODES: "a=10.0.0.1" }, 'ETCD_NODES: "10.0.0.1" is not a URL with a port | found 10.0.0.1'],
  [
    { ETCD_NODES: nodes, ETCD_ENDPOINTS: "10.0.0.1" },
    'ETCD_ENDPOINTS: "10.0.0.1" is not a URL with a port | found 10.0.0.1',
  ],
  [{ NODE_IPS: "10.0.0.1 10.0.0.300 10.0.0.3" }, "NODE_IPS: 10.0.0.300 is not an address | found 10.0.0.300"],
  [
    { ETCD_NODES: nodes.replace("https://10.0.0.2", "http://10.0.0.2") },
    "ETCD_NODES: http and https are mixed | found https, http",
  ],
  [{ ETCD_NODES: nodes, NODE_NAME: "d" }, "NODE_NAME: d is not in ETCD_NODES | found d"],
  [{ ETCD_NODES: nodes, NODE_NAME: "a", NODE_IP: "10.0.0.2" }, "NODE_IP: a is 10.0.0.1 in ETCD_NODES | found 10.0.0.2"],
])("refuses %j", (environment, expected) => {
  expect(problems(environment)).toEqual([`E_ENVIRONMENT environment.sh ${expected}`]);
});

test("reports all problems at once", () => {
  expect(problems({ ETCD_NODES: "a=x,b", NODE_IPS: "_" })).toHaveLength(3);
});
