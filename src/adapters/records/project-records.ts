/**
 * Which project of Compose a directory of records belongs to. Compose names a project after its directory, such as
 * `docker`, so the name alone does not tell two products apart.
 */
import { mkdir, readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import * as z from "zod/mini";
import { replaceFile } from "../../base/files/durable-file.ts";
import { parseRecord, recordText } from "../../base/files/record-format.ts";
import type { ProjectPlace } from "../../cluster-file/compose-project.ts";

const fileName = "project.json";
const texts = z.array(z.string());
const shape = z.object({ scope: z.string(), name: z.string(), directories: texts, files: texts, services: texts });

export async function recordProject(records: string, project: ProjectPlace): Promise<void> {
  await mkdir(records, { recursive: true, mode: 0o700 });
  await replaceFile(join(records, fileName), recordText(fileName, project));
}

/**
 * A search for containers also works for a user without a home, so what cannot be read is left out.
 * @param clusters has one directory of records for each cluster
 * @returns by the names of these directories
 */
export async function recordedProjects(clusters: string): Promise<Map<string, ProjectPlace>> {
  const projects = new Map<string, ProjectPlace>();
  for (const key of (await readdir(clusters).catch((): string[] => [])).sort()) {
    const path = join(clusters, key, fileName);
    const text = await readFile(path, "utf8").catch(() => "");
    const { data } = shape.safeParse(parseRecord(fileName, text, path).value);
    if (data !== undefined) projects.set(key, data);
  }
  return projects;
}
