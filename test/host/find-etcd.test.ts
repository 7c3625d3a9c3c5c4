/** The script that lists what may run etcd, on a directory that stands for a host, with scripts for its programs. */
import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { commandsFor } from "../../src/adapters/host/commands/commands.ts";
import type { EtcdRunners } from "../../src/adapters/host/host.ts";

const id = "a".repeat(64);
const inspected = {
  Id: id,
  Name: "/kv",
  Path: "/entrypoint.sh",
  Args: ["etcd", "--name=a"],
  State: { Status: "exited" },
  Config: { Image: "own/ha:1" },
  HostConfig: { NetworkMode: "bridge", PortBindings: { "2379/tcp": [{ HostIp: "", HostPort: "12379" }] } },
};
const volumes = [
  { Name: "plain", Driver: "local", Mountpoint: "/volumes/plain", Options: null },
  { Name: "bound", Driver: "local", Mountpoint: "/volumes/bound", Options: { o: "bind", device: "/srv/kv" } },
  { Name: "shared", Driver: "local", Mountpoint: "/volumes/shared", Options: { type: "nfs", device: ":/kv" } },
];

const docker = `#!/bin/sh
case "$1 $2" in
  "ps "*) echo '${id} kv own/ha:1 "/entrypoint.sh etcd --name=a"' ;;
  "inspect ${id}") echo '${JSON.stringify([inspected])}' ;;
  "volume ls") echo plain ;;
  "volume inspect") echo '${JSON.stringify(volumes)}' ;;
esac
`;

/** @param files by their paths below the root, for which they have the word ROOT */
function runnersOn(files: Readonly<Record<string, string>>): EtcdRunners | undefined {
  const root = mkdtempSync(join(tmpdir(), "quorate-runners-"));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const programs = { "bin/docker": docker, "bin/podman": "#!/bin/sh\n", "bin/systemctl": "#!/bin/sh\n" };
  for (const [path, text] of Object.entries({
    ...programs,
    "run/docker.pid": "",
    "run/systemd/system/a": "",
    ...files,
  })) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), text.replaceAll("ROOT", root), { mode: 0o755 });
  }
  let runners: EtcdRunners | undefined;
  const target = { service: { kind: "systemd", unitPath: "/u" }, state: "/s" } as const;
  const [command] = commandsFor([{ do: "find-etcd", answer: (found) => (runners = found) }], target);
  const script = command?.script.replace(/ (\/(?:etc\/systemd|run|usr\/lib|var\/lib)\/)/g, ` ${root}$1`) ?? "";
  const env = { PATH: `${root}/bin:/usr/bin:/bin` };
  command?.answerBytes?.(spawnSync("sh", ["-c", script], { env }).stdout);
  return JSON.parse(JSON.stringify(runners).replaceAll(root, "ROOT")) as EtcdRunners;
}

const unit = (name: string, command: string) => ({
  [`etc/systemd/system/${name}`]: `[Service]\nExecStart=${command}\n`,
});

test("units of any name are found by what they start, and only their scripts leave the host", () => {
  const runners = runnersOn({
    ...unit("direct.service", "/usr/bin/podman run \\\n  example/etcd:v3.5.21"),
    ...unit("by-name.service", "-/usr/bin/docker start -a kv"),
    ...unit("wrapped.service", "ROOT/opt/wrapper --flag"),
    ...unit("in-shell.service.d/own.conf", "/bin/bash ROOT/opt/plain"),
    ...unit("web.service", "ROOT/opt/web"),
    ...unit("native.service", "/usr/bin/etcd"),
    "opt/wrapper": "#!/bin/sh\ndocker run etcd\n",
    "opt/plain": "podman run etcd\n",
    "opt/web": "#!/bin/sh\ndocker run -e PASSWORD=hush web\n",
  });
  expect(runners?.engineUnits?.toSorted()).toEqual(["by-name", "direct", "in-shell", "wrapped"]);
  expect(Object.keys(runners?.scripts ?? {}).toSorted()).toEqual(["ROOT/opt/plain", "ROOT/opt/wrapper"]);
  expect(runners?.scripts?.["ROOT/opt/plain"]).toContain("podman run etcd\n");
  expect(runners?.volumes).toEqual([
    { program: "docker", name: "plain", path: "/volumes/plain" },
    { program: "docker", name: "bound", path: "/srv/kv" },
  ]);
});

test.each(["kvm", "aKv3", "KV"])("a script with the word %s does not start the container kv", (word) => {
  const runners = runnersOn({
    ...unit("web.service", "ROOT/opt/web"),
    "opt/web": `#!/bin/sh\ndocker run -e PASSWORD=hush ${word}\n`,
  });
  expect(runners).toEqual({ units: [], containers: [expect.objectContaining({ name: "kv" })] });
});

test("a stopped unit that starts etcd is found whatever its name, also as an instance, and a proxy is not", () => {
  const systemctl = `#!/bin/sh
for name in store kv@main gate web etcd3; do
  for pattern; do
    case $name.service in $pattern) echo "$name.service loaded failed" ;; esac
  done
done
`;
  const runners = runnersOn({
    "bin/systemctl": systemctl,
    ...unit("store.service", "/opt/bin/etcd --name a"),
    ...unit("kv@.service", "/usr/bin/etcd --name %i"),
    ...unit("gate.service", "/usr/bin/etcd gateway start"),
    ...unit("web.service", "/usr/bin/web"),
  });
  expect(new Set(runners?.units)).toEqual(new Set(["store", "kv@main", "etcd3"]));
});

test("a stopped container with an entry script is listed with the ports that it asks for", () => {
  const published = { 2379: { host: "127.0.0.1", port: 12379 } };
  expect(runnersOn({})).toEqual({ units: [], containers: [expect.objectContaining({ name: "kv", published })] });
});
