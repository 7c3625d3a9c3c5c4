/** Containers as an engine or Kubernetes reports them. */
import type { FoundContainer } from "../../src/adapters/host/host.ts";

export interface Written extends Partial<FoundContainer> {
  environment?: Record<string, string>;
  files?: Record<string, string>;
  log?: string[];
}

export function container(
  name: string,
  { environment = {}, files = {}, log = [], ...more }: Written = {},
): FoundContainer {
  return {
    place: { kind: "engine", engine: { program: "docker" }, container: name },
    group: undefined,
    scope: "host",
    isRunning: true,
    hostname: name,
    image: "etcd:v3.5.30",
    command: ["/usr/local/bin/etcd"],
    workingDirectory: "/",
    volumes: ["/data"],
    readEnvironment: async () => environment,
    readFile: async (path) => files[path],
    readLogStart: async () => log,
    ...more,
  };
}

export const pod = (name: string, written: Written = {}) =>
  container(name, {
    place: { kind: "pod", kubectl: {}, namespace: "shop", pod: name, container: "etcd" },
    group: name.replace(/-\d+$/, ""),
    ...written,
  });

/** The flags of a member whose peers reach it by its name. */
export const memberFlags = (name: string, all: readonly string[]) => [
  "etcd",
  `--name=${name}`,
  "--data-dir=/data",
  "--listen-client-urls=http://0.0.0.0:2379",
  `--advertise-client-urls=http://${name}:2379`,
  `--initial-advertise-peer-urls=http://${name}:2380`,
  `--initial-cluster=${all.map((one) => `${one}=http://${one}:2380`).join(",")}`,
];
