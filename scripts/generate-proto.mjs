// Regenerates src/adapters/etcd/proto from proto/. Requires protoc (Debian: protobuf-compiler) on PATH or in $PROTOC.
//   node scripts/generate-proto.mjs            regenerate
//   node scripts/generate-proto.mjs --check    exit 1 when the committed files are out of date
import { spawnSync } from "node:child_process";
import { mkdtempSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

const root = fileURLToPath(new URL("..", import.meta.url));
const committed = join(root, "src/adapters/etcd/proto");
const options = [
  "outputServices=generic-definitions",
  "outputJsonMethods=false",
  "forceLong=bigint",
  "oneof=unions-value",
  // Uint8Array without a copy; the setting "node" would copy every blob to a new Buffer.
  "env=browser",
  "importSuffix=.ts",
  // Node runs the source, and has no enums.
  "enumsAsLiterals=true",
  "esModuleInterop=true",
  "useExactTypes=false",
  "snakeToCamel=true",
  "removeEnumPrefix=true",
  "comments=true",
].join(",");

/** Comment at the top of each generated file. */
const reason =
  "// All of etcd's own protocol, as its generator writes it: hence the length and the `any`. Nobody edits or lints it.";

const folder = mkdtempSync(join(tmpdir(), "quorate-proto-"));
try {
  const protoc = spawnSync(
    process.env.PROTOC ?? "protoc",
    [
      `--plugin=protoc-gen-ts_proto=${join(root, "node_modules/ts-proto/protoc-gen-ts_proto")}`,
      `--ts_proto_out=${folder}`,
      `--ts_proto_opt=${options}`,
      `-I${join(root, "proto")}`,
      "rpc.proto",
      "kv.proto",
      "auth.proto",
    ],
    { stdio: "inherit" },
  );
  if (protoc.error !== undefined)
    throw new Error(`protoc cannot be run (Debian: protobuf-compiler): ${protoc.error.message}`);
  if (protoc.status !== 0) process.exit(protoc.status ?? 1);
  mkdirSync(committed, { recursive: true });
  let differs = false;
  for (const name of readdirSync(folder)) {
    const text = readFileSync(join(folder, name), "utf8")
      // The output does not depend on the version of protoc.
      .replaceAll(/^\/\/\s+protoc\s+v.*\n/gm, "")
      .replace(
        /^\/\/ source: .*$/m,
        (source) => `${source}
${reason}`,
      );
    const path = join(committed, name);
    if (process.argv.includes("--check")) differs ||= readFileSync(path, "utf8") !== text;
    else writeFileSync(path, text);
  }
  if (differs) {
    console.error("src/adapters/etcd/proto differs from proto/: run node scripts/generate-proto.mjs");
    process.exitCode = 1;
  }
} finally {
  rmSync(folder, { recursive: true, force: true });
}
