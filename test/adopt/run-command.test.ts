import { expect, test } from "vitest";
import { commandsInScript } from "../../src/engine/observe/start-script.ts";
import {
  engineCommandIn,
  isSet,
  mountsOf,
  optionOf,
  publishedBy,
  variablesOf,
  wordsOf,
} from "../../src/jobs/connect/discovery/containers/run-command.ts";

const read = (line: string) => engineCommandIn(line.split(" "))!;

test.each([
  "docker run --name kv -u 1000 --rm img etcd --name a",
  "/usr/bin/docker --log-level warn container run -dit --name=kv --rm=true -u1000 img etcd --name a",
  "podman run --cidfile=/run/x --cgroups=no-conmon --rm --sdnotify conmon --replace -d --name kv --user=1000 -- img etcd --name a",
  "docker run --name old --name kv -m 1g -itu=1000 --rm --entrypoint etcd img --name a",
  'podman run --name kv --user 1000 --rm --entrypoint=["etcd","--name"] img a',
])("options end at the image in `%s`", (line) => {
  const command = read(line);
  expect([command.verb, optionOf(command, "name"), optionOf(command, "user")]).toEqual(["run", "kv", "1000"]);
  expect([command.operands[0], isSet(command, "rm"), wordsOf(command)]).toEqual(["img", true, ["etcd", "--name", "a"]]);
});

test("-a takes a value for run, and none for start", () => {
  expect(read("docker run -a stderr img").operands).toEqual(["img"]);
  expect(read("docker start -a kv").operands).toEqual(["kv"]);
});

test.each(["etcd --name a", "docker -H tcp://other run img", "podman --remote run img"])(
  "`%s` is no command for this host's engine",
  (line) => expect(read(line)).toBeUndefined(),
);

test("-e overrides a file of variables, whose quotes stay, and a bare name is inherited", () => {
  const command = read("docker run -e A=option --env-file /e -e OUTER -e UNSET --env=EMPTY= img");
  const file = '# NO=1\r\n  A=file\r\nB="quoted" \r\nFROM\r\n';
  expect(variablesOf(command, { OUTER: "o", FROM: "f", OTHER: "x" }, () => file)).toEqual({
    A: "option",
    B: '"quoted" ',
    FROM: "f",
    OUTER: "o",
    EMPTY: "",
  });
});

test("a mount has a source only if that outlives the container", () => {
  const volumes = "-v /srv/a/:/a/:ro,Z -v named:/b -v /c -v /d:ro";
  const mounts = "--mount type=bind,src=/srv/e,dst=/e --mount source=f,target=/f --mount type=tmpfs,destination=/g";
  expect(mountsOf(read(`docker run ${volumes} ${mounts} img`)).map(({ inside, source }) => [inside, source])).toEqual([
    ["/a", "/srv/a"],
    ["/b", "named"],
    ["/c", undefined],
    ["/d", undefined],
    ["/e", "/srv/e"],
    ["/f", "f"],
    ["/g", undefined],
  ]);
});

test("ports are published by the port inside, and not in the host's network", () => {
  const ports = "-p 12379-12380:2379-2380 -p 10.0.0.1:81:2381/tcp -p 53:53/udp -p 9000 -p 127.0.0.1::9001";
  expect(publishedBy(read(`docker run ${ports} img`))).toEqual({
    2379: { host: "127.0.0.1", port: 12379 },
    2380: { host: "127.0.0.1", port: 12380 },
    2381: { host: "10.0.0.1", port: 81 },
  });
  expect(publishedBy(read(`docker run --net=host ${ports} img`))).toEqual({});
});

test("a script's command has its variables and arguments, and nothing that a branch decides", () => {
  const script = `#!/bin/sh
DIR=/srv/etcd; OPTIONS="--rm -d"
if [ -d /big ]; then WAL=/big; else WAL=/small; fi
# docker run old
docker rm kv 2>/dev/null || true; docker run $OPTIONS \\
  -v "$DIR:/data" -v $WAL:/wal img "$@" >/var/log/x 2>&1 # why
`;
  const runs = commandsInScript(script, {}, ["a b"]).filter((one) => one.arguments[1] === "run");
  expect(runs.map((one) => one.arguments)).toEqual([
    ["docker", "run", "--rm", "-d", "-v", "/srv/etcd:/data", "-v", "\0:/wal", "img", "a b"],
  ]);
});
