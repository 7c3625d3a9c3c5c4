// Writes test/doctor/logs/exits.tsv: the messages with which etcd exits, from its source. Needs Go.
//   node scripts/import-exits.mjs
import { execFileSync } from "node:child_process";
import { globSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

const partsOf = (version) => ["server", "pkg", "client/pkg"].map((part) => `go.etcd.io/etcd/${part}/v3@${version}`);

/** Go's proxy has 3.4 only by a commit. This one is 3.4.13, which Kubernetes has pinned. */
const modules = {
  3.4: ["go.etcd.io/etcd@v0.5.0-alpha.5.0.20200910180754-dd1b699fc489", "go.etcd.io/bbolt@v1.3.3"],
  3.5: [...partsOf("v3.5.35"), "go.etcd.io/etcd/raft/v3@v3.5.35", "go.etcd.io/bbolt@v1.3.12"],
  3.6: [...partsOf("v3.6.16"), "go.etcd.io/raft/v3@v3.6.0", "go.etcd.io/bbolt@v1.4.3"],
  3.7: [...partsOf("v3.7.3"), "go.etcd.io/raft/v3@v3.7.0", "go.etcd.io/bbolt@v1.5.0"],
};

/** Tests, tools, clients and proxies, and the code for other systems. */
const notOfMember =
  /_test\.go$|\.pb\.(?:gw\.)?go$|_(?:windows|solaris|plan9|aix|android|darwin|openbsd)\.go$|(?:^|\/)(?:tests?|testing|testutils?|\w+test|\w+testing|mock|cmd|tools|contrib|hack|functional|integration|etcdctl|client|clientv3|\w*proxy|expect|report|cobrautl|grpc_testing|surgeon|guts_cli|vendor)\/|(?:grpc_proxy\w*|gateway|doc|testing|etcdmain\/util)\.go$/;

/** The errors of these files end the start. They are logged in the field `error` of this line. */
const errorsIn = [
  [/(?:etcdmain\/config|embed\/config\w*|flags\/\w+|types\/urls\w*|featuregate\/\w+)\.go$/, "failed to verify flags"],
  [
    /(?:etcdmain\/etcd|embed\/etcd|(?:etcdserver|config)\/config|etcdserver\/bootstrap|(?:etcdserver|storage)\/backend|transport\/listener|fileutil\/(?:fileutil|lock)|netutil\/netutil|wal\/(?:wal|decoder|util)|snap\/(?:snapshotter|db)|v[23]discovery\/discovery|v3compactor\/compactor|schema\/(?:schema|migration))\.go$/,
    "discovery failed",
  ],
];
/** The same for these functions, whose files also answer requests. */
const startFunctions =
  /^func (?:\(.*?\) )?(?:NewServer|ValidateClusterAndAssignIDs|getClusterFromRemotePeers|NewClusterFromURLsMap|InitialCheck|CheckInitialHashKV|AssertNoV2StoreContent)\(.*?^\}/gms;

const literal = String.raw`"(?<text>(?:[^"\\\n]|\\.)*)"|\x60(?<raw>[^\x60]*)\x60`;
const message = String.raw`\s*(?:(?:fmt\.\w+|errors\.New)\(\s*)?(?:${literal})`;
const logged = new RegExp(String.raw`\.(?<how>Fatal|Panic)(?:f|ln)?\(${message}`, "g");
const panicked = new RegExp(String.raw`(?<![\w.])panic\(${message}`, "g");
const asserted = new RegExp(String.raw`(?:_assert|\.Assert)\([^"\n]*,${message}`, "g");
const beforeExit = new RegExp(
  String.raw`(?:\.(?<how>Error|Warn|Info)(?:ing)?f?\(|Fprint\w+\(os\.Stderr,)${message}(?:(?!\.(?:Error|Warn|Info)\w*\(\s*"|\n\t{0,1}\}).){0,400}?os\.Exit\([1-9]`,
  "gs",
);
const returned = new RegExp(String.raw`(?:fmt\.Errorf|errors\.New)\(\s*(?:${literal})`, "g");

function download(name) {
  const answer = execFileSync("go", ["mod", "download", "-json", name], { cwd: tmpdir() });
  return JSON.parse(answer).Dir;
}

/** @returns the names of zap's fields in the rest of a call, with `#` after those that are numbers */
function fieldsAfter(source, start) {
  let end = start;
  for (let depth = 1; depth > 0 && end < source.length; end += 1) depth += { "(": 1, ")": -1 }[source[end]] ?? 0;
  const fields = source.slice(start, end).matchAll(/zap\.(\w+)\((?:"([^"]+)")?/g);
  return [...fields].map(([, type, name = "error"]) => (/^U?int/i.test(type) ? `${name}#` : name)).join(",");
}

/** @returns [form, message, fields] of each exit. The form is a level, "go" for Go's own panic, or an outer message. */
function* exitsIn(path, source) {
  const textOf = ({ groups: { text, raw } }) => (text ?? raw).replaceAll(/\\[nt]|\s+/g, " ").replaceAll('\\"', '"');
  const fieldsOf = (found) => fieldsAfter(source, source.indexOf(found.groups.text ?? "", found.index));
  for (const found of [...source.matchAll(logged), ...source.matchAll(beforeExit)])
    yield [found.groups.how?.toLowerCase() ?? "stderr", textOf(found), fieldsOf(found)];
  for (const found of source.matchAll(panicked)) yield ["go", textOf(found), ""];
  for (const found of source.matchAll(asserted)) yield ["go", `assertion failed: ${textOf(found)}`, ""];
  const outer = errorsIn.find(([files]) => files.test(path))?.[1];
  const starting = outer === undefined ? (source.match(startFunctions) ?? []).join("\n") : source;
  const withoutPanics = starting.replaceAll(/(?:panic|Fatal|Panic)\((?:fmt\.Errorf|errors\.New)/g, "");
  for (const found of withoutPanics.matchAll(returned)) yield [outer ?? "discovery failed", textOf(found), ""];
}

const exits = new Map();
for (const [version, names] of Object.entries(modules))
  for (const name of names) {
    const folder = download(name);
    const library = /bbolt|raft/.exec(name)?.[0];
    for (const path of globSync("**/*.go", { cwd: folder }).sort()) {
      if (notOfMember.test(path)) continue;
      const source = readFileSync(join(folder, path), "utf8").replaceAll(/^\s*\/\/.*$/gm, "");
      const file = [library ?? [], path].flat().join("/").split("/").slice(-2).join("/");
      for (const [form, text, fields] of exitsIn(path, source)) {
        const key = `${form}\t${text.trim()}`;
        const versions = new Set(exits.get(key)?.versions).add(version);
        exits.set(key, { versions, file, fields });
      }
    }
  }

const rows = [...exits].map(([key, { versions, file, fields }]) => [file, [...versions].join(" "), key, fields]);
const head = `# The messages with which etcd exits. Written by scripts/import-exits.mjs.
# From the source of etcd and its raft, Copyright The etcd Authors, under the Apache License 2.0,
# and of bbolt, Copyright (c) 2013 Ben Johnson, under the MIT License.
# file, versions, form, message, fields
`;
const lines = rows.map((row) => row.join("\t").trimEnd()).sort();
writeFileSync(new URL("../test/doctor/logs/exits.tsv", import.meta.url), `${head}${lines.join("\n")}\n`);
console.log(`${rows.length} messages`);
