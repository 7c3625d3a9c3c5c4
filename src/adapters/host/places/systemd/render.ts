/** The unit of a member. */
import { dirname, join } from "node:path";
import { everyFlag, variableOf } from "../../../../cluster-file/flags/lines.ts";
import type { Spec } from "../../../../cluster-file/spec.ts";
import type { Launch } from "../supervisor.ts";
import { renderUnit } from "./unit.ts";

export function unitText(launch: Launch): string {
  const { spec, member, argv, environment, variableFiles, bootstrapFile, bootstrapVariables } = launch;
  const { service } = spec;
  const { paths } = member;
  return renderUnit({
    description: `etcd member ${member.name} of ${spec.name}`,
    user: service.user,
    group: service.group,
    execStart: argv,
    environment,
    variableFiles,
    bootstrapFile,
    logFolder: paths.walDir ?? join(paths.data, "member", "wal"),
    unsetEnvironment: notToInherit([...Object.keys(environment), ...bootstrapVariables]),
    workingDirectory: paths.data,
    readWritePaths: [paths.data, ...(paths.walDir === undefined ? [] : [dirname(paths.walDir)])],
    logFileFolders: logFileFolders(spec),
    neededPaths: [
      paths.binaries,
      paths.state,
      ...(spec.tls === undefined ? [] : [paths.certificates]),
      ...(spec.linkedDirectories?.[member.name] ?? []),
    ],
    openFiles: service.openFiles,
    memoryMax: service.memoryMax,
    lacksUserNamespaces: spec.withoutUserNamespaces?.includes(member.name),
  });
}

const logFileFolders = ({ etcd }: Spec): string[] =>
  (etcd.settings["log-outputs"] ?? "")
    .split(",")
    .filter((target) => target.startsWith("/"))
    .map(dirname);

/**
 * Variables that a member must not inherit from systemd's DefaultEnvironment, /etc/environment or a drop-in. etcd uses
 * proxies that are named there, reads flags from variables, and refuses to start when a flag is set twice.
 */
const proxies = ["http_proxy", "https_proxy", "no_proxy", "all_proxy"];

const inheritable: readonly string[] = [
  ...proxies,
  ...proxies.map((name) => name.toUpperCase()),
  "ETCD_UNSUPPORTED_ARCH",
  ...everyFlag.map(variableOf),
].toSorted();

/** @param inherited variables that the unit sets itself; systemd would unset these too */
function notToInherit(inherited: readonly string[]): readonly string[] {
  return inheritable.filter((name) => !inherited.includes(name));
}
