/** What lets cases on copies of one prepared cluster run side by side. */
import { readFileSync } from "node:fs";

export const namespaces = ["--net", "--pid", "--mount-proc", "--kill-child"];

/** bash stays as the first process, which collects the members that have ended. */
export const inNamespaces = 'ip link set lo up && mount --bind "$1" "$2" && "${@:3}"; exit $?';

/** Large folders, which the copies of a prepared cluster share by links. */
export const binaries = [".quorate/trial/bin", "cache"];

/** The cores that this process may use. */
function ownCores(): number[] {
  const list = /^Cpus_allowed_list:\s*(.*)/m.exec(readFileSync("/proc/self/status", "utf8"))?.[1] ?? "0";
  return list.split(",").flatMap((range) => {
    const [first = 0, last = first] = range.split("-").map(Number);
    return Array.from({ length: last - first + 1 }, (_, index) => first + index);
  });
}

export class Cores {
  /** Each case stays on one core. Node and Go then start fewer threads, which saves a third of their time. */
  readonly #cores = ownCores().map((core) => ({ core, cases: 0 }));

  async onIdlest<T>(work: (core: number) => Promise<T>): Promise<T> {
    const idlest = this.#cores.toSorted((one, other) => one.cases - other.cases)[0]!;
    idlest.cases += 1;
    try {
      return await work(idlest.core);
    } finally {
      idlest.cases -= 1;
    }
  }
}
