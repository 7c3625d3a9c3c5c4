/** The unit of a member and the files that it reads, by their paths. Pure. */
import type { Traits } from "../case.ts";
import { imageOf } from "../containers/image.ts";
import { asConfigFile, asFlags, asVariables } from "../definitions.ts";
import type { Quirk } from "../quirks.ts";
import type { Settings } from "../settings.ts";
import { scriptPath } from "../start-scripts.ts";

const configFile = "/etc/etcd/etcd.yml";
const variablesFile = "/etc/etcd/etcd.env";
const inDataDirectory = { WorkingDirectory: "/var/lib/etcd" };

const directivesByQuirk: Partial<Record<Quirk, Settings>> = {
  "simple-unit": { Type: "simple", Restart: "always" },
  "no-restart": { Restart: "no" },
  "start-limit": { RestartSec: "100ms" },
  "shell-start": inDataDirectory,
  "default-directory": inDataDirectory,
};

export const userOf = ({ quirk, runs }: Traits): string =>
  quirk === "simple-unit" || runs === "detached" ? "root" : "etcd";

const linesOf = (values: Settings): string =>
  Object.entries(values)
    .map(([name, value]) => `${name}=${value}\n`)
    .join("");

function detachedDirectives(traits: Traits, command: string): Settings {
  const options = [
    "-d --name etcd --network host",
    ...(traits.definition === "variables" ? [`--env-file ${variablesFile}`] : []),
    "--volume /etc/etcd:/etc/etcd:ro --volume /var/lib/etcd:/var/lib/etcd:rw",
  ];
  return {
    Type: "simple",
    ExecStartPre: `/usr/bin/docker run ${options.join(" ")} ${imageOf(traits).name} ${command}`,
    ExecStart: "docker logs -f etcd",
    ExecStop: "docker stop -t 1 etcd",
    ExecStopPost: "docker rm -f etcd",
    Restart: "always",
  };
}

function unitOf(traits: Traits, settings: Settings): string {
  const { definition, quirk } = traits;
  const args = { variables: [], flags: asFlags(settings), file: [`--config-file ${configFile}`] }[definition];
  const command = [traits.script === "none" ? "/usr/local/bin/etcd" : scriptPath, ...args].join(" \\\n  ");
  const service = linesOf({
    Type: "notify",
    User: userOf(traits),
    ...(definition === "variables" && { EnvironmentFile: variablesFile }),
    ExecStart: quirk === "shell-start" ? `/bin/bash -c "GOMAXPROCS=$(nproc) ${command}"` : command,
    Restart: "on-failure",
    RestartSec: "5",
    ...directivesByQuirk[quirk],
    ...(traits.runs === "detached" && detachedDirectives(traits, command)),
  });
  return `[Unit]\nDescription=etcd\n[Service]\n${service}[Install]\nWantedBy=multi-user.target\n`;
}

export const ownersFilesOf = (traits: Traits, settings: Settings): Record<string, string> => ({
  "/etc/systemd/system/etcd.service": unitOf(traits, settings),
  ...(traits.definition === "variables" && { [variablesFile]: linesOf(asVariables(settings)) }),
  ...(traits.definition === "file" && { [configFile]: asConfigFile(settings) }),
});
