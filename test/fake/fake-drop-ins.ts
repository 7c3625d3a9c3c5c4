/** Drop-ins on a fake machine, as far as they replace whole settings of one line. */
import type { FakeFiles } from "./fake-files.ts";

export interface FakeDropIn {
  readonly path: string;
  readonly text: string;
}

export function dropInsOf(files: FakeFiles, unitPath: string): FakeDropIn[] {
  const names = files.names(`${unitPath}.d`).filter((name) => name.endsWith(".conf"));
  const paths = names.toSorted().map((name) => `${unitPath}.d/${name}`);
  return paths.map((path) => ({ path, text: files.text(path) ?? "" }));
}

/** One text, in which the last ExecStart=, User= and Restart= have taken the place of the unit's. */
export function withDropIns(unit: string, dropIns: readonly FakeDropIn[]): string {
  let text = unit;
  for (const line of dropIns.flatMap((dropIn) => dropIn.text.split("\n"))) {
    const key = /^(ExecStart|User|Restart)=/.exec(line)?.[1];
    text = key === undefined ? `${text}\n${line}` : text.replace(new RegExp(`^${key}=.*$`, "m"), () => line);
  }
  return text;
}

/** Undoes the quoting of quorate's units. */
export function commandLineIn(unit: string): string[] {
  const line = /^ExecStart=(.*)$/m.exec(unit)?.[1] ?? "";
  const words = line.match(/"(?:[^"\\]|\\.)*"|\S+/g) ?? [];
  return words.map((word) => word.replace(/^"(.*)"$/, "$1").replace(/\\(.)|%(%)|\$(\$)/g, "$1$2$3"));
}
