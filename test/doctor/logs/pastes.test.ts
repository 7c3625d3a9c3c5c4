/** A log gives the same answer however a person has pasted it. */
import { describe, expect, test } from "vitest";
import { readLogs } from "../../../src/jobs/doctor/read-logs.ts";
import { answerTo, inputOf, jsonLine, read, sample, storyOf } from "./reading.ts";

const eachLine =
  (change: (line: string) => string) =>
  (text: string): string =>
    text.trimEnd().split("\n").map(change).join("\n");

const wrapped = (width: number) => eachLine((line) => line.match(new RegExp(`.{1,${width}}`, "g"))?.join("\n") ?? "");

const pastes: Readonly<Record<string, (text: string) => string>> = {
  indented: eachLine((line) => `    ${line}`),
  quoted: eachLine((line) => `> ${line}`),
  "in a fence, behind a prompt": (text) => `\`\`\`text\nroot@a:~# cat etcd.log\n${text}\n\`\`\`\n`,
  "with empty lines between": eachLine((line) => `${line}\n`),
  "with carriage returns for line feeds": (text) => text.replaceAll("\n", "\r"),
  "wrapped by a terminal": wrapped(132),
  "wrapped, and then quoted": (text) => eachLine((line) => `> ${line}`)(wrapped(100)(text)),
  "wrapped, without spaces at the ends": (text) => eachLine((line) => line.trimEnd())(wrapped(90)(text)),
  "as a list in JSON": (text) => JSON.stringify(text.trimEnd().split("\n"), null, 2),
  "in the records of a collector": eachLine((line) => JSON.stringify({ labels: {}, line })),
  "by talosctl": eachLine((line) => `10.0.0.7: ${line}`),
};

describe.each(["3.4.23", "3.6.16"] as const)("the log of %s", async (version) => {
  const whole = sample(version);
  const text = whole.slice(whole.indexOf("\n") + 1, whole.indexOf("SIGQUIT"));
  const stories = (await read(text)).members.map(storyOf);

  test.each(Object.entries(pastes))("is read %s", async (_, paste) => {
    expect((await read(paste(text))).members.map(storyOf)).toEqual(stories);
  });
});

const error = "listen tcp 10.0.0.1:2380: bind: address already in use";
const fatal = jsonLine(1, "fatal", "discovery failed", { error, stacktrace: "main.main\n\tmain.go:31" });
const before = jsonLine(0, "info", "configuring peer listeners");
const journal = "Mar 14 09:00:01 a etcd[7]: ";

test.each([
  ["cut by a pager in the error", `${journal}${fatal.slice(0, fatal.indexOf("in use"))}>`],
  ["cut at the left", fatal.slice(fatal.indexOf("failed"))],
  ["cut in the middle", `${journal}${fatal.slice(0, 30)}...${error}"}`],
  ["pretty-printed", `[\n${JSON.stringify(JSON.parse(fatal), null, 2)}\n]`],
  ["escaped in another message", `fatal: [a]: FAILED! => {"stderr": ${JSON.stringify(`${before}\n${fatal}`)}}`],
  ["without its line break", `${before} ${fatal}`],
  ["with bent quotes", fatal.replaceAll(/"([^"]*)"/g, "“$1”")],
  ["wrapped between words", fatal.replace(" failed", "\nfailed").replace(" already", "\nalready")],
  [
    "of the console encoder, with spaces",
    `2026-03-14T09:00:01.000Z  FATAL  etcdmain/etcd.go:1  x  {"error": "${error}"}`,
  ],
  ["of 3.3 without its time", `C | etcdmain: ${error}`],
  ["of 3.3 in a Chinese journal", `3月 14 09:00:01 a etcd[7]: ${error}`],
  ["of k3s", `Mar 14 09:00:01 a k3s[7]: time="2026-03-14T09:00:01Z" level=fatal msg="starting kubernetes: ${error}"`],
])("a fatal line is read %s", async (_, text) => {
  expect((await answerTo(text)).findings.map(({ id }) => id)).toEqual(["port-taken"]);
});

test("a cause in a line that is cut is not certain", async () => {
  expect((await answerTo(fatal.slice(0, fatal.indexOf("in use")))).findings).toMatchObject([{ certainty: "likely" }]);
});

test("the rest of a key at the start of a cut line is not kept", async () => {
  const line = jsonLine(0, "warn", "failed to apply request", { request: 'key:"/a/secret-name"', error: "unheard of" });
  const result = await read(`${before}\n${line.slice(line.indexOf("secret"))}`);
  expect(JSON.stringify(result)).toContain("unheard of");
  expect(JSON.stringify(result)).not.toContain("secret");
});

test("commands between the logs of two pods keep them apart", async () => {
  const of = (pod: string): string => `$ kubectl -n shop logs ${pod} --previous\n${fatal}\n`;
  expect((await read(of("etcd-0") + of("etcd-1"))).members).toMatchObject([
    { name: "etcd-0", log: { origin: { wrappers: ["kubectl"], pod: "etcd-0", namespace: "shop" } } },
    { name: "etcd-1" },
  ]);
});

test.each([
  [
    `${journal}${before}\nMar 14 09:00:02 a systemd[1]: etcd-a.service: Consumed 1s`,
    ["systemd"],
    { unit: "etcd-a.service" },
  ],
  [`Mar 14 09:00:01 a rke2[7]: ${before}`, ["systemd", "rke2"], {}],
  [`[pod/etcd-1/etcd] ${before}`, ["kubectl"], { pod: "etcd-1", container: "etcd" }],
  [`store-1  | ${before}`, ["compose"], { container: "store-1" }],
  [`2026-03-14T09:00:00.000000000Z stderr F ${before}`, ["cri"], {}],
  [JSON.stringify({ log: `${before}\n`, stream: "stderr", time: "2026-03-14T09:00:00Z" }), ["docker"], {}],
  [`etcd 09:00:00.15 INFO  ==> ** Starting etcd **\n${before}`, ["bitnami"], {}],
])("%j tells where etcd runs", async (text, wrappers, names) => {
  expect((await read(text)).members[0]?.log?.origin).toMatchObject({ wrappers, ...names });
});

test("the path of kubelet's file tells the pod", async () => {
  const { members } = await readLogs([inputOf(before, "/var/log/pods/kube-system_etcd-a_0a1b/etcd/3.log")]);
  expect(members[0]?.log?.origin).toMatchObject({ namespace: "kube-system", pod: "etcd-a" });
});

test("syslog's times get their year from a later line that has one", async () => {
  const old =
    "Mar 14 09:00:00 a etcd[7]: open x: failed\nMar 14 09:00:01 a etcd[7]: 2019-03-14 09:00:01.000000 I | raft: x";
  expect((await read(old)).members[0]?.log).toMatchObject({ to: Date.UTC(2019, 2, 14, 9, 0, 1) });
});
