/** What needs no etcd: a release's references and schemas, and what its modules return and write. */
import { cpSync, existsSync } from "node:fs";
import { join } from "node:path";
import type { openLedger } from "../../../src/adapters/records/folder-ledger.ts";
import type { parseSpec } from "../../../src/cluster-file/load.ts";
import type { desiredOf } from "../../../src/engine/plan/desired.ts";
import type { appOf } from "../../../src/serve/web/app.ts";
import * as samples from "../samples.ts";
import type { Writer } from "./writer.ts";

const documents = [
  ...["cli", "errors", "metrics"].map((name) => `docs/reference/${name}.md`),
  ...["cluster", "output"].map((name) => `schema/${name}.schema.json`),
];

export async function interfaceOf(writer: Writer): Promise<void> {
  const save = (name: string, value: unknown) => writer.write(`${name}.json`, JSON.stringify(value));
  for (const path of documents.filter((one) => existsSync(join(writer.release.folder, one))))
    cpSync(join(writer.release.folder, path), writer.at(path));
  save("exit-codes", (await writer.import<{ exit: object }>("cli/session.js")).exit);
  save("units", await unitsOf(writer));
  if (writer.isFrom("dc419e5")) {
    const web = await writer.import<{ appOf: typeof appOf }>("web/app.js", "serve/web/app.js");
    const { routes } = web.appOf({ config: { names: [] } } as never);
    save(
      "routes",
      routes.map(({ method, path }) => `${method} ${path}`),
    );
  }
  if (writer.isFrom("1b0bec2"))
    save("formats", (await writer.import<{ recordFormats: object }>("base/files/record-format.js")).recordFormats);
  if (writer.isFrom("f9c5b45")) {
    const [load, kinds] = ["cluster-file/load.js", "cluster-file/clients/every-kind.js"];
    save("delivered", samples.deliveredBy(await writer.import(load), await writer.import(kinds)));
  }
  if (writer.isFrom("dccb3b4")) await writeRecords(writer);
  writer.keep("built");
}

async function unitsOf(writer: Writer): Promise<object> {
  const library = await writer.import<{ parseSpec: typeof parseSpec }>("cluster-file/load.js", "index.js");
  const planner = await writer.import<{ desiredOf: typeof desiredOf }>("plan/desired.js", "engine/plan/desired.js");
  function desired(text: string, version: string, arch: string) {
    const spec = library.parseSpec(text, { file: "/srv/cluster.yaml" });
    return spec.members.map((member) => planner.desiredOf(spec, member, version, arch));
  }
  const configs = Object.entries(samples.clusterFiles).flatMap(([name, base]) =>
    samples.variantsOf(base).map(({ title, text, version, arch }) => {
      return [`${name} ${title}`, desired(text, version, arch)[0]!.config];
    }),
  );
  const members = desired(samples.fileWith(samples.hosts, "3.5.30"), "3.5.30", "amd64");
  return { configs: Object.fromEntries(configs), members: members.map(({ unit, config }) => ({ unit, config })) };
}

/** Commands write these only for hosts and containers. */
async function writeRecords(writer: Writer): Promise<void> {
  const built = await writer.import<{ openLedger: typeof openLedger }>("adapters/records/folder-ledger.js");
  const ledger = built.openLedger(writer.at("records"));
  await ledger.recordScriptNotes(samples.notes);
  if (writer.isFrom("f9c5b45")) await ledger.recordClients(samples.clients);
  if (!writer.isFrom("3c503d9")) return;
  const projects = await writer.import<{ recordProject(records: string, project: object): Promise<void> }>(
    "adapters/records/project-records.js",
  );
  await projects.recordProject(writer.at("clusters/shop"), samples.project);
}
