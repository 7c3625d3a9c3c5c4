/** Parses the drop-ins of a unit, and how a process of quorate's was started. Pure; accepts any output. */
import { posix } from "node:path";
import { Secret } from "../../../../base/errors/secret.ts";
import type { DropIn, OwnStart, Reachable } from "../../host.ts";
import type { Sections } from "../../observe/observe-sections.ts";
import { isCutOff } from "./environment-file.ts";
import { runningStart } from "./foreign-start.ts";
import { isHold } from "./hold.ts";

export function ownStartIn(sections: Sections): Pick<Reachable, "ownStart"> {
  const dropIns = dropInsIn(sections);
  const running = runningIn(sections);
  if (dropIns.length === 0 && running === undefined) return {};
  return { ownStart: { dropIns, environmentFiles: environmentFilesIn(sections), ...(running && { running }) } };
}

/** systemd applies drop-ins in the order of their names, and of those with the same name only the first. */
function dropInsIn(sections: Sections): DropIn[] {
  const byName = new Map<string, DropIn>();
  for (const { words, body } of sections.all("drop-in")) {
    const path = words.join(" ");
    const name = posix.basename(path);
    if (!byName.has(name) && !isHold(path)) byName.set(name, { path, text: new Secret(body.toString("utf8")) });
  }
  return [...byName].toSorted(([one], [other]) => (one < other ? -1 : 1)).map(([, dropIn]) => dropIn);
}

function environmentFilesIn(sections: Sections): OwnStart["environmentFiles"] {
  const files: Record<string, Secret> = {};
  for (const { words, body } of sections.all("drop-in-variables")) {
    const path = words.join(" ");
    const text = body.toString("utf8");
    // Only systemd can replace a specifier such as %H, so the script has not found that file.
    if (!path.includes("%") && !isCutOff(text)) files[path] = new Secret(text);
  }
  return files;
}

function runningIn(sections: Sections): OwnStart["running"] {
  const start = sections.has("start-own") ? runningStart(sections) : undefined;
  if (start === undefined) return undefined;
  const variables = Object.entries(start.environment).map(([name, value]) => [name, new Secret(value)] as const);
  return { arguments: start.arguments.map((word) => new Secret(word)), environment: Object.fromEntries(variables) };
}
