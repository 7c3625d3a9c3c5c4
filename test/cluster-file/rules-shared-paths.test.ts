import { expect, test } from "vitest";
import { problemsOf, read, three } from "./reading.ts";

const ca = "tls: { ca: { cert: /ca.pem, key: /ca-key.pem } }\n";
const withFiles = { inspect: () => ({ kind: "file", worldWritable: false }) as const };

test.each([
  ["paths: { links: { etcd: bin/etcd } }", "paths.links.etcd is relative"],
  ["paths: { links: { etcd: /a/../etcd } }", "paths.links.etcd is not plain: it has `.`, `..` or `//` in it"],
  ["paths: { links: { etcd: /root/local/bin/ } }", "paths.links.etcd is a directory"],
  ["paths: { links: { etcd: /usr/bin } }", "paths.links.etcd is a directory"],
  ["paths: { links: { etcd: /opt/etcd/etcd } }", "paths.links.etcd overlaps /opt/etcd, which is quorate's"],
  ["paths: { links: { key: /etc/etcd/ssl } }", "paths.links.key overlaps /etc/etcd/ssl/demo, which is quorate's"],
  [`${ca}paths: { ca-copy: /var/lib/etcd/ca.pem }`, "paths.ca-copy overlaps /var/lib/etcd, which is quorate's"],
  ["paths: { links: { cert: /etc/a.pem, key: /etc/a.pem } }", "paths.links.key overlaps paths.links.cert"],
  ["tls: off\npaths: { links: { cert: /etc/a.pem } }", "paths.links.cert cannot be set with `tls: off`"],
  ["paths: { ca-copy: /etc/ca.pem }", "paths.ca-copy needs a supplied CA"],
  ["hosts: kubeadm\npaths: { links: { etcd: /bin/etcd } }", "paths.links.etcd cannot be set with `hosts: kubeadm`"],
])("refuses %j, once for all members", (extra, message) => {
  const problems = problemsOf(three(`${extra}\n`), withFiles);
  expect(problems.map((problem) => [problem.code, problem.message, problem.details.path])).toEqual([
    ["E_SPEC_PATH", message, message.split(" ")[0]],
  ]);
});

test("refuses links for members on this machine", () => {
  const text = three("hosts: local\npaths: { links: { etcd: /bin/etcd } }\n", "  a:\n  b:\n  c:\n");
  expect(problemsOf(text).map(({ message }) => message)).toEqual([
    "paths.links.etcd cannot be set with `hosts: local`",
  ]);
});

test("links to programs need neither TLS nor root as etcd's user", () => {
  expect(problemsOf(three("tls: off\npaths: { links: { etcdctl: /root/local/bin/etcdctl } }\n"))).toEqual([]);
});

test("a member's own links stand in place of the common ones", () => {
  const members = "  a: { address: 10.0.0.1, paths: { links: { etcdctl: /bin/ctl } } }\n  b: 10.0.0.2\n  c: 10.0.0.3\n";
  const spec = read(three("paths: { links: { etcd: /bin/etcd } }\n", members));
  expect(spec.members.slice(0, 2).map(({ paths }) => paths.links)).toEqual([
    { etcdctl: "/bin/ctl" },
    { etcd: "/bin/etcd" },
  ]);
});
