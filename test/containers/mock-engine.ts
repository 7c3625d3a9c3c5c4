/** A script with docker's name, on a PATH that has nothing else, which knows one container. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { onTestFinished } from "vitest";

export interface MockContainer {
  readonly flags: readonly string[];
  /** By the port inside. Without it, the container is in the host's network. */
  readonly published?: Readonly<Record<number, { HostIp: string; HostPort: string }>>;
  /** Further branches of the script's `case "$1 $2"`. */
  readonly branches?: string;
}

/** @returns the variables under which quorate finds it */
export function mockEngine({ flags, published, branches = "" }: MockContainer): Record<string, string> {
  const folder = mkdtempSync(join(tmpdir(), "quorate-engine-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const ports = Object.entries(published ?? {}).map(([port, binding]) => [`${port}/tcp`, [binding]] as const);
  const inspected = {
    Name: "/kv",
    Path: "etcd",
    Args: flags,
    State: { Status: "running" },
    Config: { Image: "etcd:v3.5.30" },
    HostConfig: { NetworkMode: published === undefined ? "host" : "bridge" },
    NetworkSettings: { Ports: Object.fromEntries(ports) },
  };
  const script = `#!/bin/sh
case "$1 $2" in
  ${branches}
  "ps "*) echo 1 ;;
  "inspect "*) echo '${JSON.stringify([inspected])}' ;;
  *) exit 1 ;;
esac
`;
  writeFileSync(join(folder, "docker"), script, { mode: 0o755 });
  return { PATH: folder, HOME: folder };
}
