/** What a killed `quorate migrate` leaves: its record in a Secret, and the changed StatefulSet. */
import { once } from "node:events";
import { createPodsLab } from "../../harness/drivers/pods.ts";
import { quickMain } from "../bundle-release.ts";
import { chartIn, forward, namesOf, type StoredMigration } from "../chart.ts";
import { optionsFor } from "../run-for.ts";
import type { Writer } from "./writer.ts";

interface Secret {
  readonly metadata: StoredMigration["secret"];
  readonly data: { readonly record: string };
}

export async function migration(writer: Writer): Promise<void> {
  const site = await createPodsLab();
  try {
    const place = await chartIn(site);
    const get = async <T>(object: string) => JSON.parse(await place.kubectl(["get", object, "--output=json"])) as T;
    const definition = async () => (await get<{ spec: StoredMigration["before"] }>("statefulset/etcd")).spec;
    await place.putKeys(5);
    const before = await definition();

    const argv = [process.execPath, quickMain(writer.release.folder), "migrate", ...place.words, ...forward, "--json"];
    const child = site.lab.start(argv, optionsFor(place, writer));
    let output = "";
    child.stdout?.on("data", (chunk: Buffer) => {
      output += chunk.toString();
      // It has deleted its first pod.
      if (output.includes('"kind":"replace"')) child.kill("SIGKILL");
    });
    if ((await once(child, "exit"))[1] !== "SIGKILL") throw new Error(`the release was not killed: ${output}`);

    const { metadata, data } = await get<Secret>("secret/etcd-quorate-migration");
    const stored: StoredMigration = {
      before,
      after: await definition(),
      secret: { name: metadata.name, labels: metadata.labels },
      record: Buffer.from(data.record, "base64").toString(),
    };
    const names = await namesOf(place);
    writer.write(
      "migration.json",
      names.reduce((text, [word, name]) => text.replaceAll(name, word), JSON.stringify(stored)),
    );
    writer.remove("kubeconfig");
    writer.keep("migration-killed");
  } finally {
    await site.destroy();
  }
}
