/**
 * Runs apt with its own lists and settings in the cache folder, but with the archive, proxies and passwords of the
 * machine's apt. It needs no root, installs nothing, and neither reads nor writes the machine's package state.
 */
import { mkdir, readFile, stat, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { replaceFile } from "../../base/files/durable-file.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { architecture } from "./arch.ts";
import { reach } from "./download.ts";
import { runTool, troubleOf } from "./tool.ts";
import { isExactVersion } from "../../base/versions/versions.ts";

export interface AptOptions {
  /** quorate's cache folder, absolute. */
  readonly root: string;
  /** Suites to search in addition to the machine's own. */
  readonly suites: readonly string[];
  readonly environment: NodeJS.ProcessEnv;
  readonly osRelease?: string;
}

export interface Apt {
  readonly suites: readonly string[];
  /** etcd's packages in the signed lists of these suites. */
  readonly packages: readonly PackagePair[];
  /**
   * Downloads packages, each as NAME or NAME=VERSION, into a folder. apt checks them against the signed lists.
   * @throws QuorateError E_RELEASE_UNREACHABLE
   */
  download(packages: readonly string[], into: string): Promise<void>;
}

/** A server package and the client package that goes with it. */
export interface PackagePair {
  /** etcd's own version. */
  readonly version: string;
  /** Package versions, such as 3.5.30-2. */
  readonly server: string;
  readonly client: string;
}

/** Lists that are older than this are updated. */
const freshForMs = 6 * 3_600_000;
const minuteMs = 60_000;

/** apt for one architecture, with lists that are up to date. @throws QuorateError E_RELEASE_UNREACHABLE */
export async function openApt({ root, environment, ...options }: AptOptions, arch: string): Promise<Apt> {
  const archive = await archiveOf(environment, options.osRelease ?? "/etc/os-release");
  // A stable suite keeps the same etcd for years, so on Debian sid is searched too, unless other suites are named.
  const further = options.suites.length > 0 || archive.distribution !== "debian" ? options.suites : ["sid"];
  const suites = [...new Set([...archive.suites, ...further])];
  const folder = join(root, "apt", [arch, ...suites].join("-"));
  const sources = sourcesFile(archive, suites);
  const run = (argv: readonly string[], timeoutMs: number, cwd?: string): Promise<string> =>
    runApt([...argv, "-c", join(folder, "apt.conf"), ...hasty], timeoutMs, environment, cwd);
  const packages = async (): Promise<readonly PackagePair[]> =>
    parseMadison(await run(["apt-cache", "madison", "etcd-server", "etcd-client"], minuteMs));

  for (const name of ["state/lists/partial", "cache/archives/partial"])
    await mkdir(join(folder, name), { recursive: true });
  await replaceFile(join(folder, "apt.conf"), settingsFile(folder, architecture(arch).debian));
  await replaceFile(join(folder, "quorate.sources"), sources);
  const updated = join(folder, "updated");
  const isFresh =
    (await readFile(updated, "utf8").catch(() => "")) === sources &&
    Date.now() - (await stat(updated)).mtimeMs < freshForMs;
  if (!isFresh) {
    // flock waits for another quorate that updates these lists; apt itself would fail at once.
    const update = run(["flock", join(folder, "lock"), "apt-get", "update", "--quiet=2"], 5 * minuteMs);
    // The archive may not have all of the suites. The update is good enough when any of them has packages.
    await update.catch(async (error: unknown) => ((await packages()).length > 0 ? "" : Promise.reject(error)));
    await writeFile(updated, sources);
  }
  return {
    suites,
    packages: await packages(),
    download: async (packages, into) =>
      void (await run(["apt-get", "download", "--quiet=2", ...packages], 15 * minuteMs, into)),
  };
}

/** Short timeouts, so that an unreachable archive does not delay the other sources. */
const hasty = ["Acquire::Retries=1", "Acquire::http::Timeout=10", "Acquire::https::Timeout=10"].flatMap((setting) => [
  "-o",
  setting,
]);

async function runApt(
  [program = "", ...argv]: readonly string[],
  timeoutMs: number,
  environment: NodeJS.ProcessEnv,
  cwd?: string,
): Promise<string> {
  const result = await runTool(program, argv, { environment, timeoutMs, ...(cwd !== undefined && { cwd }) });
  if (result.code === 0) return result.stdout;
  throw new QuorateError("E_RELEASE_UNREACHABLE", troubleOf(program, result), { where: program });
}

interface Archive {
  /** ID of os-release, such as debian. */
  readonly distribution: string;
  readonly uris: readonly string[];
  /** Suites that the machine itself uses. */
  readonly suites: readonly string[];
  readonly components: readonly string[];
}

const rolling = ["stable", "testing", "unstable", "sid", "oldstable"];

/**
 * The archive with the packages of this machine's own release. The URIs may include other archives with a suite of the
 * same name; apt ignores those, since the distribution has not signed them.
 */
async function archiveOf(environment: NodeJS.ProcessEnv, osRelease: string): Promise<Archive> {
  const format = ["--format", "$(RELEASE) $(COMPONENT) $(REPO_URI)", "Identifier: Packages"];
  const listed = await runApt(["apt-get", "indextargets", ...format], minuteMs, environment);
  const release = await readFile(osRelease, "utf8").catch(() => "");
  const word = (name: string): string | undefined => new RegExp(`^${name}="?([\\w.-]+)"?$`, "m").exec(release)?.[1];
  const targets = listed.split("\n").map((line) => line.split(" "));
  const own = targets.filter(
    ([suite = "", component = "", uri = ""]) =>
      /^(main|universe)$/.test(component) &&
      [word("VERSION_CODENAME"), ...rolling].includes(suite) &&
      !uri.startsWith("cdrom:"),
  );
  const column = (index: number): string[] => [...new Set(own.map((target) => target[index] ?? ""))];
  const uris = column(2);
  if (uris.length === 0)
    throw new QuorateError("E_RELEASE_UNREACHABLE", "apt's settings name no archive of this distribution", {
      where: "apt",
    });
  await demandAnswer(uris, environment);
  return { distribution: word("ID") ?? "debian", uris, suites: column(0), components: column(1) };
}

/** Fails quickly when no archive is reachable; apt would take minutes. Does not check archives behind a proxy. */
async function demandAnswer(uris: readonly string[], environment: NodeJS.ProcessEnv): Promise<void> {
  const settings = await runApt(["apt-config", "dump"], minuteMs, environment);
  const proxied = ["http_proxy", "https_proxy", "all_proxy"].some((name) => (environment[name] ?? "") !== "");
  if (proxied || /^Acquire::https?::Proxy/im.test(settings) || uris.some((uri) => !/^https?:/.test(uri))) return;
  await Promise.any(uris.map((uri) => reach(uri))).catch((error: AggregateError) => Promise.reject(error.errors[0]));
}

const sourcesFile = ({ distribution, uris, components }: Archive, suites: readonly string[]): string => `Types: deb
URIs: ${uris.join(" ")}
Suites: ${suites.join(" ")}
Components: ${components.join(" ")}
Targets: Packages
PDiffs: no
Signed-By: /usr/share/keyrings/${distribution}-archive-keyring.gpg
`;

/** Hooks of the machine, such as one that empties its package cache after an update, must not run for quorate. */
const settingsFile = (folder: string, debianArch: string): string => `#clear APT::Architectures;
#clear APT::Update::Pre-Invoke;
#clear APT::Update::Post-Invoke;
#clear APT::Update::Post-Invoke-Success;
APT::Architecture "${debianArch}";
APT::Architectures { "${debianArch}"; };
APT::Default-Release "";
Acquire::GzipIndexes "true";
Dir::State "${folder}/state/";
Dir::State::status "/dev/null";
Dir::Cache "${folder}/cache/";
Dir::Etc::sourcelist "${folder}/quorate.sources";
Dir::Etc::sourceparts "/dev/null";
Dir::Etc::preferences "/dev/null";
Dir::Etc::preferencesparts "/dev/null";
`;

/** Parses `apt-cache madison` (package | version | source). Each server is paired with the closest client version. */
export function parseMadison(text: string): readonly PackagePair[] {
  const rows = text.split("\n").map((line) => line.split("|").map((cell) => cell.trim()));
  const versionsOf = (name: string): string[] =>
    rows.flatMap(([row, version]) => (row === name && version ? [version] : []));
  const clients = versionsOf("etcd-client");
  return [...new Set(versionsOf("etcd-server"))].flatMap((server) => {
    const version = upstreamVersion(server);
    const client = clients.find((one) => one === server) ?? clients.find((one) => upstreamVersion(one) === version);
    return version === undefined || client === undefined ? [] : [{ version, server, client }];
  });
}

/**
 * The etcd version in a package version such as 3.4.23-4+b4 or 3.3.25+dfsg-6; undefined for one that is not a final
 * release, such as 3.6.0~rc1-1.
 */
export function upstreamVersion(packageVersion: string): string | undefined {
  const withoutEpoch = packageVersion.replace(/^\d+:/, "");
  const upstream = withoutEpoch.replace(/-[^-]*$/, "").replace(/\+(dfsg|ds)[\d.]*$/, "");
  return isExactVersion(upstream) ? upstream : undefined;
}
