/** The unit of a member and the files that it reads, by their paths. Pure. */
import type { Traits } from "../case.js";
import { asConfigFile, asFlags, asVariables } from "../definitions.js";
import type { Settings } from "../settings.js";

const program = "/usr/local/bin/etcd";

interface Start {
  /** These lines of the unit start etcd. */
  readonly lines: readonly string[];
  readonly files?: Readonly<Record<string, string>>;
}

function startOf({ definition }: Traits, settings: Settings): Start {
  if (definition === "flags") return { lines: [`ExecStart=${[program, ...asFlags(settings)].join(" \\\n  ")}`] };
  const path = definition === "file" ? "/etc/etcd/etcd.yml" : "/etc/etcd/etcd.env";
  if (definition === "file")
    return { lines: [`ExecStart=${program} --config-file ${path}`], files: { [path]: asConfigFile(settings) } };
  const variables = Object.entries(asVariables(settings)).map(([name, value]) => `${name}="${value}"\n`);
  return { lines: [`EnvironmentFile=${path}`, `ExecStart=${program}`], files: { [path]: variables.join("") } };
}

export function ownersFilesOf(traits: Traits, settings: Settings): Record<string, string> {
  const { lines, files } = startOf(traits, settings);
  const service = ["Type=notify", "User=etcd", ...lines, "Restart=on-failure", "RestartSec=5"];
  const unit = ["[Unit]", "Description=etcd", "[Service]", ...service, "[Install]", "WantedBy=multi-user.target"];
  return { ...files, "/etc/systemd/system/etcd.service": `${unit.join("\n")}\n` };
}
