/** Units that run a container, on fake hosts. */
import { describe, expect, test } from "vitest";
import type { ContainerFact, EtcdRunners, Host, ProcessFact } from "../../src/adapters/host/host.ts";
import { isRunByUnit } from "../../src/jobs/connect/discovery/containers/in-unit.ts";
import { dataFolderOf, valueOf } from "../../src/jobs/connect/discovery/discovered-member.ts";
import { readHost } from "../../src/jobs/connect/discovery/read-host.ts";
import { findMember } from "../../src/jobs/connect/discovery/find-member.ts";
import { subjectOfFound } from "../../src/jobs/doctor/hosts/found-subject.ts";
import { endpointsOf } from "../../src/jobs/connect/here/search.ts";
import { findAllHere, findHere } from "../../src/jobs/connect/here/find-here.ts";
import { foreignWorld, processIn, unitFact } from "./foreign-world.ts";

const address = "10.64.3.7";
const target = { host: address, user: undefined, port: undefined };
const id = "c".repeat(64);
const image = "registry.example/etcd:v3.5.21";

interface SetUp extends Partial<EtcdRunners> {
  readonly unit: string;
  readonly lines: readonly string[];
  readonly files?: Readonly<Record<string, string>>;
  readonly processes?: readonly ProcessFact[];
  readonly isShelved?: true;
}

function hostWith({ unit, lines, files, processes = [], isShelved, ...runners }: SetUp): Host {
  const path = `/etc/systemd/system/${unit}.service`;
  const units = { [unit]: unitFact(path, { user: "root", enabled: isShelved !== true }) };
  const all = { ...files, [path]: ["[Service]", ...lines].join("\n") };
  const fake = foreignWorld([{ name: "a", address, files: all, units, processes }]).world.host(address);
  const service = processes.length === 0 || isShelved ? { state: "stopped" } : { state: "running", pid: 70 };
  return {
    ...fake,
    async observe(question) {
      const disks = { [question.data]: { real: question.data } };
      return Object.assign(await fake.observe(question), { listeners: [], addresses: [address], service, disks });
    },
    async act([action]) {
      const found = { units: unit.includes("etcd") ? [unit] : [], containers: [], engineUnits: [unit], ...runners };
      if (action?.do === "find-etcd") action.answer(found);
    },
  };
}

const inside = (words: readonly string[], more: Partial<ProcessFact> = {}): ProcessFact =>
  processIn(undefined, words, { contained: true, controlGroup: `/system.slice/docker-${id}.scope`, ...more });

const container = (name: string, more: Partial<ContainerFact> = {}): ContainerFact => ({
  id,
  name,
  image,
  pid: undefined,
  arguments: ["/usr/local/bin/etcd"],
  environment: {},
  mounts: [],
  hasFailed: false,
  wasOutOfMemory: false,
  restarts: 0,
  memoryLimitBytes: undefined,
  ...more,
});

const variables = { ETCD_NAME: "a", ETCD_DATA_DIR: "/data", ETCD_CERT_FILE: "/tls/a.pem" };
const flags = ["--name", "a", "--data-dir", "/data", "--cert-file=/tls/a.pem"];
const volumes = "-v /srv/kv:/data:rw -v /srv/tls:/tls:ro";
const mounts = [
  { inside: "/data", onHost: "/srv/kv" },
  { inside: "/tls", onHost: "/srv/tls" },
];

const wrapper: SetUp = {
  unit: "etcd",
  lines: ["EnvironmentFile=-/etc/etcd.env", "ExecStartPre=-/usr/bin/docker rm -f kv", "ExecStart=/usr/local/bin/etcd"],
  files: {
    "/etc/etcd.env": Object.entries(variables)
      .map((pair) => pair.join("="))
      .join("\n"),
  },
  scripts: {
    "/usr/local/bin/etcd": `#!/bin/bash\n/usr/bin/docker run --restart=on-failure:5 \\\n --env-file=/etc/etcd.env --net=host ${volumes} \\\n --name=kv ${image} /usr/local/bin/etcd "$@"\n`,
  },
};
const generated: SetUp = {
  unit: "store",
  lines: [
    "ExecStart=/usr/bin/podman run \\\n\t--cidfile=%t/%n.ctr-id --cgroups=no-conmon --rm --sdnotify=conmon --replace -d \\",
    `\t--name kv --network host -v data:/data -v /srv/tls:/tls ${image} /usr/local/bin/etcd ${flags.join(" ")}`,
  ],
  volumes: [
    { program: "docker", name: "data", path: "/srv/other" },
    { program: "podman", name: "data", path: "/srv/kv" },
  ],
};
const existing = container("kv", { arguments: ["etcd", ...flags], mounts });
const started: SetUp = { unit: "store", lines: ["ExecStart=/usr/bin/docker start -a kv"], containers: [existing] };
const inShell: SetUp = {
  unit: "store",
  lines: [
    `ExecStart=/bin/sh -c 'docker rm kv; exec docker run --name kv --net host ${volumes} ${image} ${flags.join(" ")}'`,
  ],
};

const detached: SetUp = {
  unit: "etcd-member",
  lines: [
    `ExecStartPre=/usr/bin/docker run -d --name kv --network host ${volumes} ${image} etcd ${flags.join(" ")}`,
    "ExecStart=docker logs -f kv",
    "ExecStopPost=docker rm kv",
  ],
};

const up = (setUp: SetUp): SetUp => ({
  ...setUp,
  containers: [{ ...existing, pid: 811, logsToJournal: true }],
  processes: [setUp === wrapper ? inside(["etcd"], { environment: variables }) : inside(["etcd", ...flags])],
});

const shapes = [
  ["a script that runs docker", wrapper, { program: "docker", isRemovedAtStop: false }],
  ["a unit that podman has written", generated, { program: "podman", isRemovedAtStop: true }],
  ["a unit that starts an existing container", started, { program: "docker", isRemovedAtStop: false }],
  ["a unit that follows a detached container", detached, { program: "docker", isRemovedAtStop: true }],
  ["a shell in a unit", inShell, { program: "docker", isRemovedAtStop: false }],
] as const;

describe.each(shapes)("%s", (_, setUp, expected) => {
  test.each([
    ["down", setUp, undefined],
    ["up", up(setUp), 811],
  ])("is one member with the host's paths while it is %s", async (_state, now, pid) => {
    const host = hostWith(now);
    const all = await findAllHere(host, target);
    expect(all.map((one) => one.id)).toEqual([setUp.unit]);
    for (const found of [
      all[0]!,
      await findHere(host, target, setUp.unit),
      await findMember(host, target, undefined),
    ]) {
      const { member } = found;
      expect(member).toMatchObject({ supervisor: { kind: "unit", name: setUp.unit }, binary: undefined });
      expect(member.container).toEqual({ ...expected, name: "kv", image, published: {} });
      expect([member.process?.pid, valueOf(member.flags, "cert-file")]).toEqual([pid, "/srv/tls/a.pem"]);
      expect([isRunByUnit(member, "kv"), isRunByUnit(member, "other")]).toEqual([true, false]);
      expect(subjectOfFound(found, [])).toMatchObject({
        pid,
        version: "3.5.21",
        place: { paths: { data: "/srv/kv" } },
        logSource: { kind: "unit", unit: setUp.unit },
      });
    }
  });
});

const running = (options: string, more: Partial<SetUp> = {}, command = flags.join(" ")): SetUp => ({
  unit: "store",
  lines: [`ExecStart=/usr/bin/docker run ${options} ${image} etcd ${command}`],
  ...more,
});

const only = async (setUp: SetUp) => (await findAllHere(hostWith(setUp), target))[0]!;

test.each([
  ["no volume", running("--rm")],
  ["a volume without a name", running("--rm -v /data")],
  ["a volume that the engine does not have", running("-v gone:/data")],
  ["its log on no volume", running(volumes, {}, "--data-dir=/data --wal-dir=/wal")],
])("a container with %s has no data directory on the host", async (_, setUp) => {
  const { member } = await only(setUp);
  expect([dataFolderOf(member.flags), member.lacksFlags]).toEqual([undefined, true]);
});

test("a script that is named etcd, and waits for its container, is no second member", async () => {
  const running = up(wrapper);
  const script = processIn("etcd", ["/bin/bash", "/usr/local/bin/etcd"], { pid: 70, executable: "/usr/bin/bash" });
  const host = hostWith({ ...running, processes: [script, ...(running.processes ?? [])] });
  expect((await findMember(host, target, undefined)).member.process?.pid).toBe(811);
  expect((await findAllHere(host, target)).map((one) => one.id)).toEqual(["etcd"]);
});

test("a configuration file is read where the host has it", async () => {
  const files = { "/srv/tls/etcd.yml": "name: b\ndata-dir: /data/b\n" };
  const { member } = await only(running(volumes, { files }, "--config-file /tls/etcd.yml"));
  expect([valueOf(member.flags, "name"), dataFolderOf(member.flags)]).toEqual(["b", "/srv/kv/b"]);
});

test("a container without a name is recognized by its process", async () => {
  const { member } = await only(up(running(`--rm ${volumes}`)));
  expect([member.process?.pid, member.container?.name]).toEqual([811, "kv"]);
});

test("the process of another container is not the unit's", async () => {
  const { member } = await only(up(running(`--name other ${volumes}`)));
  expect(member.process).toBeUndefined();
});

test("the log of a detached container is the engine's", async () => {
  const found = await only({ ...started, lines: ["ExecStart=/usr/bin/docker start kv"] });
  expect(subjectOfFound(found, []).logSource).toEqual({ kind: "container", id });
});

test("a container with its own network is asked at its published port, and never at the host's", async () => {
  const listening = "--listen-client-urls http://0.0.0.0:2379";
  const endpointsWith = async (options: string) =>
    endpointsOf(await only(running(options, {}, listening)), () => true).endpoints;
  expect(await endpointsWith("-p 12379:2379")).toEqual(["http://127.0.0.1:12379"]);
  expect(await endpointsWith("--rm")).toEqual([]);
});

test.each([
  ["another program", { ...running(""), lines: ["ExecStart=/usr/bin/docker run -e ETCD_HOST=a app --store etcd"] }],
  ["a proxy", running("--rm", {}, "grpc-proxy start")],
  ["nothing, beside a container of that name", { ...up(generated), isShelved: true } as const],
])("a unit that runs %s is no member", async (_, setUp) => {
  expect(await findAllHere(hostWith(setUp), target)).toEqual([]);
});

test("an entry script in an image of another name is found while it is down", async () => {
  const fact = container("kv", { image: "ha", arguments: ["/bin/sh", "/entrypoint.sh", "etcd", ...flags], mounts });
  const host = hostWith({ unit: "other", lines: [], engineUnits: [], containers: [fact] });
  const { member } = await findMember(host, target, undefined);
  expect([member.supervisor.kind, dataFolderOf(member.flags), member.lacksFlags]).toEqual([
    "container",
    "/srv/kv",
    true,
  ]);
});

test("adoption takes a script with etcd's name for a container, also while it is down", async () => {
  expect((await readHost(hostWith(up(wrapper)), target, undefined)).supervisor.kind).toBe("container");
  await expect(readHost(hostWith(wrapper), target, undefined)).rejects.toMatchObject({ code: "E_ADOPT_KEEPER" });
});

test("a unit's container of an unknown image counts only when the unit is named", async () => {
  const host = hostWith({
    unit: "store",
    lines: [`ExecStart=docker run --name kv ${volumes} -e ETCD_DATA_DIR=/data corp/kv:1`],
  });
  expect(await findAllHere(host, target)).toEqual([]);
  expect((await findMember(host, target, "store")).member.container?.name).toBe("kv");
});
