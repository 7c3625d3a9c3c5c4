import { expect, it } from "vitest";
import { pastStartsIn } from "../../../src/engine/diagnosis/evidence/past-starts.ts";

const line = (msg: string, fields: object = {}): string =>
  JSON.stringify({ level: "info", ts: "2027-01-08T10:00:00.000Z", caller: "embed/etcd.go:1", msg, ...fields });

const tls = (cert: string): object => ({
  "tls-info": `cert = ${cert}, key = /k, client-cert=, trusted-ca = , crl-file = `,
});

const start = (data: string, ...later: string[]): string[] => [
  line("Running: ", { args: ["etcd", "--config-file", "/etc/etcd.yml"] }),
  line("starting with peer TLS", tls(`${data}/peer.crt`)),
  line("starting an etcd server", { "etcd-version": "3.6.16", name: "a", "data-dir": data }),
  line("starting with client TLS", tls(`${data}/server.crt`)),
  ...later,
];

const [ready, serving] = [line("ready to serve client requests"), line("serving client traffic securely")];

it("each start that has served has its own settings and certificates", () => {
  expect(pastStartsIn([...start("/one", ready, serving), ...start("/two", ready, serving)])).toMatchObject(
    ["/one", "/two"].map((data) => ({
      hasServed: true,
      logged: { stated: { "data-dir": data, "cert-file": `${data}/server.crt`, "peer-cert-file": `${data}/peer.crt` } },
    })),
  );
});

it("a start that was ready, and then could not listen, has not served", () => {
  expect(pastStartsIn([...start("/one", ready), ...start("/two", ready, serving, line("listener failed"))])).toEqual(
    [],
  );
});

it("a start that has made new data counts, although it never served", () => {
  expect(pastStartsIn(start("/one", line("starting local member")))).toMatchObject([
    { hasServed: false, isOnNewData: true },
  ]);
});

it("etcd 3.4 states its settings in lines of their own", () => {
  const texts = [
    "etcdmain: etcd Version: 3.4.23",
    "embed: name = a",
    "embed: data dir = /one",
    "embed: dedicated WAL dir = /wal",
  ];
  const lines = [...texts, "embed: serving insecure client requests on 127.0.0.1:2379"].map(
    (text) => `2027-01-08 10:16:54.606064 I | ${text}`,
  );
  expect(pastStartsIn(lines)).toMatchObject([
    { hasServed: true, logged: { stated: { "data-dir": "/one", "wal-dir": "/wal" } } },
  ]);
});

it("in the journal, etcd 3.4 has no package before its messages", () => {
  const texts = [
    "etcd Version: 3.4.23",
    "name = a",
    "data dir = /one",
    "serving insecure client requests on [::]:2379",
  ];
  const lines = texts.map((text) => `2027-01-08T11:13:19.891055+0000 node0 etcd[81]: ${text}`);
  expect(pastStartsIn(lines)).toMatchObject([{ hasServed: true, logged: { stated: { "data-dir": "/one" } } }]);
});
