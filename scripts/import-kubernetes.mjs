// Writes schema/kubernetes-protobuf.json, with which quorate decodes the objects that Kubernetes stores. Needs Go.
//   node scripts/import-kubernetes.mjs
// Numbers and types are from the modules' generated.proto. What JSON needs is from the tags of their Go types.
// src/data/kubernetes/decode/type-table.ts describes the result.
import { execFileSync } from "node:child_process";
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";

const version = "v0.34.3";
/** With their digests, as in go.sum. */
const modules = {
  "k8s.io/api": "h1:D12sTP257/jSH2vHV2EDYrb16bS7ULlHpdNdNhEw2S4=",
  "k8s.io/apimachinery": "h1:/TB+SFEiQvN9HPldtlWOTp0hWbJ+fjU+wkxysf/aQnE=",
  "k8s.io/apiextensions-apiserver": "h1:p10fGlkDY09eWKOTeUSioxwLukJnm+KuDZdrW71y40g=",
  "k8s.io/kube-aggregator": "h1:rKsZWTD2As4dKuv+zzdJU0uo5H7bFlAEoSucai4mW6M=",
};
const scalars = new Set(["string", "bytes", "bool", "int32", "int64", "double"]);

function download(name) {
  const answer = execFileSync("go", ["mod", "download", "-json", `${name}@${version}`], { cwd: tmpdir() });
  const { Dir: folder, Sum: digest } = JSON.parse(answer);
  if (digest !== modules[name]) throw new Error(`${name}@${version} has the digest ${digest}, not ${modules[name]}`);
  return folder;
}

const withoutComments = (text) => text.replaceAll(/^\s*\/\/.*$/gm, "");

/** "k8s.io.api.core.v1.Pod" becomes "core.v1.Pod". */
const shortName = (name) => name.replace(/^\.?k8s\.io\.(api\.|\w+\.pkg\.(apis\.|api\.|util\.)?)/, "");

/** @returns by the name of each struct, what its tags say of each field number */
function structsIn(source) {
  const structs = new Map();
  for (const [, name, body] of source.matchAll(/^type (\w+) struct \{\n(.*?)^\}/gms)) {
    const fields = new Map();
    for (const [, declaration, tags] of body.matchAll(/^\t(.+?)\s+`(.*?)`/gm)) {
      const number = /protobuf:"\w+,(\d+)/.exec(tags)?.[1];
      const [json, ...options] = (/json:"(.*?)"/.exec(tags)?.[1] ?? "").split(",");
      const words = declaration.split(/\s+/);
      const name = json === "" && words.length > 1 ? words[0] : json;
      fields.set(number, { name, options, isPointer: words.at(-1).startsWith("*") });
    }
    structs.set(name, fields);
  }
  return structs;
}

function fieldOf(label, type, protoName, tagged) {
  const { name, options, isPointer } = tagged ?? { name: protoName, options: [], isPointer: false };
  const flags = [
    label === "repeated" && "r",
    label.startsWith("map") && "m",
    isPointer && "p",
    options.includes("omitempty") && "e",
    options.includes("omitzero") && "z",
  ];
  return [name, type, flags.filter(Boolean).join("")];
}

const messages = new Map();
const kinds = new Map();

function readPackage(folder) {
  const proto = withoutComments(readFileSync(join(folder, "generated.proto"), "utf8"));
  const sources = readdirSync(folder).filter((name) => name.endsWith(".go") && !/_test|generated/.test(name));
  const source = withoutComments(sources.map((name) => readFileSync(join(folder, name), "utf8")).join("\n"));
  const structs = structsIn(source);
  const prefix = /^package (.*);/m.exec(proto)[1];
  const group = /GroupName\s+= "(.*)"/.exec(source)?.[1];
  const typeOf = (type) => (scalars.has(type) ? type : shortName(type.startsWith(".") ? type : `${prefix}.${type}`));
  for (const [, name, body] of proto.matchAll(/^message (\w+) \{\n(.*?)^\}/gms)) {
    const fields = {};
    const declarations = body.matchAll(/^\s*(optional |repeated |map<string, )([\w.]+)>? (\w+) = (\d+);/gm);
    for (const [, label, type, protoName, number] of declarations) {
      const tagged = structs.get(name)?.get(number);
      if (tagged === undefined && group !== undefined && structs.has(name) && !prefix.includes("apimachinery"))
        throw new Error(`${prefix}.${name} has no tag for its field ${number}`);
      fields[number] = fieldOf(label.trim(), typeOf(type), protoName, tagged);
    }
    if (Object.keys(fields).length !== body.split(";").length - 1) throw new Error(`${prefix}.${name} is not understood`);
    messages.set(typeOf(name), fields);
    const isObject = Object.values(fields).some(([, type]) => type === "meta.v1.ObjectMeta");
    const hasKind = new RegExp(String.raw`^type ${name} struct \{\s+metav1\.TypeMeta`, "m").test(source);
    const apiVersion = [group, prefix.split(".").at(-1)].filter(Boolean).join("/");
    if (isObject && hasKind) kinds.set(`${apiVersion} ${name}`, typeOf(name));
  }
}

for (const root of Object.keys(modules).map(download))
  for (const path of readdirSync(root, { recursive: true }))
    if (path.endsWith("generated.proto") && !/testapigroup|examples/.test(path)) readPackage(join(root, dirname(path)));

const used = new Map();
function use(type) {
  if (scalars.has(type) || used.has(type)) return;
  if (!messages.has(type)) throw new Error(`no module defines ${type}`);
  used.set(type, messages.get(type));
  for (const [, inner] of Object.values(messages.get(type))) use(inner);
}
for (const type of kinds.values()) use(type);

const linesOf = (map) =>
  [...map.keys()]
    .sort((one, other) => (one < other ? -1 : 1))
    .map((name) => `${JSON.stringify(name)}:${JSON.stringify(map.get(name))}`)
    .join(",\n");
const release = version.replace(/^v0\.(\d+).*/, "1.$1");
writeFileSync(
  new URL("../schema/kubernetes-protobuf.json", import.meta.url),
  `{"release":"${release}",\n"kinds":{\n${linesOf(kinds)}\n},\n"messages":{\n${linesOf(used)}\n}}\n`,
);
console.log(`${kinds.size} kinds and ${used.size} messages of Kubernetes ${release}`);
