/** Commands that measure a host's disk and network. */
import type { Command } from "../commands/command.ts";
import type { Sections } from "../observe/observe-sections.ts";
import { quote, quotePath } from "../quote.ts";
import type { ActionOf } from "../places/controls.ts";
import type { DiskTimes, RoundTrips } from "./examination.ts";
import { inSections } from "./examine-commands.ts";

export function measureDisk({ path, writes, bytes, seconds, answer }: ActionOf<"measure-disk">): Command {
  const args = [quotePath(path), writes, bytes, seconds];
  return inSections(`measure the disk of ${path}`, "measure-disk", args, (sections) => answer(diskTimesIn(sections)));
}

function diskTimesIn(sections: Sections): DiskTimes {
  // The end of dd's report, such as " 0.00123 s, 1.9 MB/s" or " 4.5e-05 s, 51 MB/s".
  const seconds = sections.lines("times").flatMap((line) => /^ (\d[\d.e+-]*) s/.exec(line)?.[1] ?? []);
  const [load, cores] = sections.all("load")[0]?.words ?? [];
  return {
    folder: sections.lines("folder")[0] ?? "",
    fileSystem: sections.all("type")[0]?.words[0] ?? "",
    isAllocated: sections.all("allocation")[0]?.words[0] === "fallocate",
    isOverloaded: Number(load) > Number(cores),
    tookMs: seconds.map((text) => Number(text) * 1_000).filter(Number.isFinite),
  };
}

export function measureRoundTrips({ targets, count, answer }: ActionOf<"measure-round-trips">): Command {
  const args = [count, ...targets.flatMap(({ address, port }) => [quote(address), port])];
  return inSections("measure the round trips to its peers", "measure-round-trips", args, (sections) =>
    answer(targets.map((_, index) => roundTripsIn(sections.lines("trips"), index))),
  );
}

function roundTripsIn(lines: readonly string[], index: number): RoundTrips {
  const own = lines.filter((line) => line.startsWith(`${index} `)).map((line) => line.split(" ").slice(1));
  const [method, ...why] = own[0] ?? [];
  if (method !== "tcp" && method !== "ping") return { failure: why.join(" ").slice(0, 200) || "no answer" };
  const times = own.map(([, first, second]) =>
    method === "ping" ? Number(first) : (Number(second) - Number(first)) * 1_000,
  );
  return { method, tookMs: times.filter((time) => time >= 0) };
}
