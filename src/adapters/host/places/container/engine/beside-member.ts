/** A helper container beside a member: on its volumes, or as a relay in its network. */
import { posix } from "node:path";
import type { RelayContainer } from "../relay.ts";
import type { HelperRequest } from "../runtime.ts";
import { helperCommand, helperName } from "../volume-shell.ts";
import type { Engine } from "./engine.ts";
import { inspect } from "./inspect.ts";
import { isHelper, isRunning, labelOptions, nameOf, type Inspected } from "./inspected.ts";
import { helperWays } from "./tool-images.ts";

/** To signal another user's process, and to enter its namespaces. `--privileged` fails where the engine lacks any right. */
const privileges = [
  "--pid=host",
  ...["SYS_ADMIN", "SYS_PTRACE", "NET_ADMIN"].map((capability) => `--cap-add=${capability}`),
  "--security-opt=apparmor=unconfined",
];

/** @param member what the helper is named after @param read gives the member's container */
export function helperContainer(
  engine: Engine,
  member: string,
  read: () => Promise<Inspected>,
  request: HelperRequest,
): RelayContainer {
  const name = helperName(member, request);
  return {
    id: JSON.stringify([engine.access, name]),
    start: async (user) => startHelper(engine, name, await read(), request, user),
    openShell: () => engine.openShellIn(name),
    openRootShell: () => engine.openShellIn(name, "0:0"),
    spawn: (argv) => engine.spawnIn(name, argv),
    remove: async () => void (await engine.run("rm", "--force", name)),
  };
}

async function startHelper(
  engine: Engine,
  name: string,
  member: Inspected,
  request: HelperRequest,
  given: string | undefined,
): Promise<void> {
  const { image, privileged, isRelay } = request;
  const { User: ofMember = "", Image: ownImage } = member.Config;
  // The helper's image does not know the names of the member's users.
  const user = given ?? (/^\d+(?::\d+)?$/.test(ofMember) ? ofMember : "0");
  const [entrypoint = "", ...args] = helperCommand(request);
  const options = ["--detach", "--rm", "--label=quorate=helper", `--name=${name}`];
  if (isRelay === true) options.push(...networkOptions(member), "--cap-drop=ALL");
  else options.push("--network=none", `--volumes-from=${nameOf(member)}`);
  if (privileged !== undefined) options.push(...privileges);
  options.push(...labelOptions(member, privileged !== undefined), `--user=${user}`, `--entrypoint=${entrypoint}`);
  const complaints: string[] = [];
  for (const way of helperWays(image, ownImage)) {
    const { status, stderr } = await engine.attempt("run", ...options, ...way.options, "--", way.image, ...args);
    if (status === 0) return;
    const [existing] = await inspect(engine, [name]);
    if (existing !== undefined && isHelper(existing) && isRunning(existing)) return;
    complaints.push(stderr);
  }
  throw engine.failure("run", complaints[0] ?? "").changed(`the helper for ${nameOf(member)} could not be started`, {
    next: `if ${image} cannot be pulled there, name an image with BusyBox with --helper-image`,
  });
}

/**
 * Names a namespace of the member for `run`. Podman does not remove a container that another names with `container:`,
 * so a unit could not replace a member that has crashed. A path makes no such dependency. Docker takes no path, and
 * removes the member anyway.
 */
function namespaceOf(member: Inspected, kind: "net" | "pid"): string {
  if (!isPodmans(member)) return `container:${nameOf(member)}`;
  // Unlike the ID of a process, that file is never used again for another container.
  const file = kind === "net" ? member.NetworkSettings?.SandboxKey : undefined;
  return `ns:${file || `/proc/${member.State.Pid}/ns/${kind}`}`;
}

const isPodmans = ({ OCIRuntime }: Inspected): boolean => OCIRuntime !== undefined;

/** Puts a helper into the member's network. Only `container:` also gives it the files by which names are resolved. */
function networkOptions(member: Inspected): string[] {
  const files = isPodmans(member) ? { "/etc/hosts": member.HostsPath, "/etc/resolv.conf": member.ResolvConfPath } : {};
  const mounts = Object.entries(files).flatMap(([target, source]) =>
    source ? [`--mount=type=bind,source=${source},target=${target},readonly`] : [],
  );
  return [`--network=${namespaceOf(member, "net")}`, ...mounts];
}

/** From this exit status on, `run` itself has failed, and not its program. */
const notStarted = 125;

/** Reads a file as the member's process sees it, with a helper that ends at once. @returns undefined unless that runs */
export async function readInside(
  engine: Engine,
  member: Inspected,
  path: string,
  image: string,
): Promise<string | undefined> {
  if (!isRunning(member)) return undefined;
  const options = ["--rm", "--label=quorate=helper", "--network=none", "--log-driver=none", "--user=0"];
  options.push(`--pid=${namespaceOf(member, "pid")}`, "--cap-add=SYS_PTRACE", ...labelOptions(member, false));
  for (const way of helperWays(image, member.Config.Image)) {
    const words = [...options, "--entrypoint=cat", ...way.options, "--", way.image, posix.join("/proc/1/root", path)];
    const { status = notStarted, stdout } = await engine.attempt("run", ...words);
    if (status < notStarted) return status === 0 ? stdout.toString("utf8") : undefined;
  }
  return undefined;
}
