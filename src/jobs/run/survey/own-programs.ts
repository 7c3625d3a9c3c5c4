/** The programs of etcd that a unit of somebody else starts. They are only read, and never leave their host. */
import { posix } from "node:path";
import type { Host, HostQuestion, PathStat, Reachable } from "../../../adapters/host/host.js";
import type { OwnProgram } from "../../../adapters/release/release.js";
import { memberNamed, type Spec } from "../../../cluster-file/spec.js";
import { reachableHost } from "../../../engine/observe/observation.js";
import { questionAbout } from "../../../engine/observe/question.js";
import type { Survey } from "./survey.js";

const elfMagic = Buffer.from("\u007FELF");

/** @returns etcd, and its tools as far as they lie beside it; nothing unless that etcd has this version */
export async function ownProgramsOf(
  { spec, observation }: Survey,
  host: Host,
  wanted: { readonly member: string; readonly version: string },
): Promise<OwnProgram[]> {
  const { next, running } = reachableHost(observation, wanted.member)?.foreignStart ?? {};
  const started = [next?.arguments[0], running?.arguments[0]].find(isEtcdPath);
  if (started === undefined) return [];
  const ask = askerOf(spec, host, wanted.member);
  const linked = await ask({ stats: [started] });
  const etcd = linked?.stats[started] && linked.disks[started]?.real;
  // A script in its place may add flags of its own, or start the member when it is asked for its version.
  if (etcd === undefined || !(await isBinary(host, etcd))) return [];
  const beside = (name: string): string => posix.join(posix.dirname(etcd), name);
  const candidates = [
    { name: "etcd", path: etcd },
    { name: "etcdctl", path: beside("etcdctl") },
    { name: "etcdutl", path: beside("etcdutl") },
  ] as const;
  const paths = candidates.map(({ path }) => path);
  const found = await ask({ stats: paths, digests: paths, binary: { path: etcd, user: spec.service.user } });
  if (found?.binaryVersion !== wanted.version) return [];
  return candidates.flatMap(({ name, path }) => {
    const sha256 = found.digests[path];
    return sha256 !== undefined && isProgram(found.stats[path]) ? [{ name, path, sha256 }] : [];
  });
}

const isEtcdPath = (path: string | undefined): path is string =>
  path !== undefined && /^\/(?:\P{Cc}*\/)?etcd[\w.-]*$/u.test(path) && posix.normalize(path) === path;

/** The copy can be read by everyone, so a link, which may lead to a key, is none. */
const isProgram = (stat: PathStat | undefined): boolean =>
  stat?.kind === "file" && (Number.parseInt(stat.mode, 8) & 0o111) !== 0;

const askerOf =
  (spec: Spec, host: Host, member: string) =>
  async (more: Partial<HostQuestion>): Promise<Reachable | undefined> => {
    const seen = await host.observe({ ...questionAbout(memberNamed(spec, member), spec.service), ...more });
    return seen.reach === "reachable" ? seen : undefined;
  };

async function isBinary(host: Host, path: string): Promise<boolean> {
  let first: Uint8Array = new Uint8Array();
  await host.act([{ do: "read-part", path, offset: 0, length: elfMagic.length, answer: (bytes) => (first = bytes) }]);
  return elfMagic.equals(first);
}
