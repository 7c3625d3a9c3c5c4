/** Commands that examine a host. They change nothing. */
import { randomBytes } from "node:crypto";
import type { Command } from "../commands/command.ts";
import { Sections, sectionsOf } from "../observe/observe-sections.ts";
import { quote, quoteOptionalPath, quotePath, quoteUnit } from "../quote.ts";
import { shellScript, type Argument } from "../shell-script.ts";
import type { ActionOf } from "../places/controls.ts";
import type { LogSource } from "./examination.ts";
import { logBytes, logsIn, startsIn } from "./parse-logs.ts";
import { runnersIn } from "./parse-runners.ts";
import { sampleIn } from "./parse-sample.ts";

export function sample({ pid = 0, paths, watched = [], answer }: ActionOf<"sample">): Command {
  const args = [pid, ...watched.map(quotePath)];
  return inSections("read the kernel's counters", "sample", args, (sections) => answer(sampleIn(sections, paths)));
}

export function readLogs(action: ActionOf<"read-logs">): Command {
  const { source, file, lines, seconds, answer } = action;
  const args = [lines, logBytes, seconds, quoteOptionalPath(file), quote(source.kind), ...namesOf(source)];
  return inSections("read the logs", "read-logs", args, (sections) => answer(logsIn(sections, action)));
}

export function readStarts({ source, file, answer }: ActionOf<"read-starts">): Command {
  const args = [quoteOptionalPath(file), quote(source.kind), ...namesOf(source)];
  return inSections("read the past starts", "read-starts", args, (sections) => answer(startsIn(sections)));
}

export function findEtcd({ answer }: ActionOf<"find-etcd">): Command {
  return inSections("look for etcd", "find-etcd", [], (sections) => answer(runnersIn(sections)));
}

function namesOf(source: LogSource): Argument[] {
  switch (source.kind) {
    case "unit":
      return [quoteUnit(source.unit)];
    case "file":
      return [quotePath(source.path), quoteOptionalPath(source.record)];
    case "pod":
      return [quote("")];
    case "container":
      return [quote(source.id)];
    case "output":
      return [source.pid];
  }
}

/** A script of this folder that prints sections, as an observation does. */
export function inSections(
  intent: string,
  name: string,
  args: readonly Argument[],
  answer: (sections: Sections) => void,
): Command {
  const nonce = randomBytes(12).toString("hex");
  const begin = shellScript("host/observe/scripts/begin.sh", [quote(nonce)]);
  return {
    intent,
    script: `${begin}\n${shellScript(`host/examine/${name}.sh`, args)}`,
    answerBytes: (stdout) => answer(new Sections(sectionsOf(Buffer.from(stdout), nonce))),
  };
}
