/** The last start and the definition say different things, or nothing says anything. */
import { describe, expect, test } from "vitest";
import type { DataFact, FoundContainer, Host } from "../../src/adapters/host/host.ts";
import { specOfWorkload } from "../../src/cluster-file/workload-spec.ts";
import { findMember } from "../../src/jobs/connect/discovery/find-member.ts";
import { placementOf } from "../../src/jobs/connect/machines/on-machine.ts";
import { connectionOf } from "../../src/jobs/connect/workload/connection.ts";
import { readStart } from "../../src/jobs/connect/workload/read-start.ts";
import { foreignWorld, processIn, unitFact } from "../adopt/foreign-world.ts";
import { container, pod } from "../containers/found.ts";
import { targetA } from "./readers.ts";
import { startLogOf } from "./start-log.ts";

const logOf = (words: string[], environment: Record<string, string>, settings: Record<string, string>) =>
  startLogOf({ final: { arguments: words, environment, directory: "/" }, settings: { name: "a", ...settings } });

const startedOn = (directory: string) => logOf(["etcd"], { ETCD_DATA_DIR: directory }, { "data-dir": directory });

const connect = async (found: FoundContainer) =>
  connectionOf({ name: "a", starts: [await readStart(found)] }, {}, { HOME: "/h" });

async function refusalOf(found: FoundContainer): Promise<unknown> {
  const connection = await connect(found);
  expect(connection.canRepair).toBeUndefined();
  return Promise.resolve()
    .then(() => specOfWorkload(connection, connection.workload, "/records"))
    .catch((error: unknown) => error);
}

describe.each([true, false])("while the member runs: %s", (isRunning) => {
  const moved = expect.stringContaining("its data is in /data/old, and its next start would use /data/new");

  test("an edited configuration file refuses the repair of a container", async () => {
    const command = ["etcd", "--config-file=/e.yml"];
    const files = { "/e.yml": "name: a\ndata-dir: /data/new" };
    const log = logOf(command, {}, { "data-dir": "/data/old" });
    const refusal = await refusalOf(container("a", { command, files, log, isRunning }));
    expect(refusal).toMatchObject({ code: "E_DATA_ELSEWHERE", message: moved });
  });

  test("so does one that only an entry script names", async () => {
    const files = { "/e.yml": "name: a\ndata-dir: /data/new" };
    const log = logOf(["etcd", "--config-file=/e.yml"], {}, { "data-dir": "/data/old" });
    const refusal = await refusalOf(container("a", { command: ["/start.sh"], files, log, isRunning }));
    expect(refusal).toMatchObject({ code: "E_DATA_ELSEWHERE", message: moved });
  });

  const edited = { environment: { ETCD_DATA_DIR: "/data/new" }, log: startedOn("/data/old"), isRunning };

  test("an edited ConfigMap refuses the repair of a pod", async () => {
    const refusal = await refusalOf(pod("a-0", { ...edited, hasImageEntry: true, hasOutsideVariables: true }));
    expect(refusal).toMatchObject({ code: "E_DATA_ELSEWHERE", message: moved });
  });

  test("a variable that cannot have changed was overridden by the image, which will do so again", async () => {
    const { workload, canRepair } = await connect(pod("a-0", { ...edited, hasImageEntry: true }));
    expect([canRepair, workload.members[0]?.storage?.data]).toEqual([true, "/data/old"]);
  });
});

describe("nothing stands in for a directory that is not known", () => {
  test.each([
    [
      "Bitnami's script may override it",
      { image: "bitnami/etcd:3.5.13", command: [], environment: { ETCD_DATA_DIR: "/data" } },
    ],
    ["only the image knows the working directory", { workingDirectory: undefined }],
    ["the configuration file cannot be read", { command: ["etcd", "--config-file=/e.yml", "--data-dir=/data"] }],
    ["a script computes that of the WAL", { command: ["sh", "-c", "exec etcd --data-dir=/data --wal-dir=$(cat /w)"] }],
  ])("where %s", async (_, written) => {
    const otherMounts = [{ inside: "/", isLostAt: "stop" as const }];
    const { workload } = await connect(pod("a-0", { ...written, otherMounts }));
    expect(workload.members[0]).toMatchObject({ storage: undefined, obstacle: { kind: "unknown" } });
  });
});

describe("a unit that was edited since its last start", () => {
  const path = "/etc/systemd/system/etcd.service";

  interface Unit {
    readonly command: string;
    readonly log: readonly string[];
    readonly output?: string;
    readonly running?: readonly string[];
    readonly dataAt?: (directory: string) => DataFact;
  }

  async function placementWith({ command, log, output = "journal", running, dataAt }: Unit) {
    const files = { [path]: `[Service]\nExecStart=${command}`, "/e.yml": "name: a\ndata-dir: /srv/new" };
    const processes = running === undefined ? [] : [processIn("etcd", running, { hasNewerFile: true })];
    const units = { etcd: unitFact(path, { output }) };
    const fake = foreignWorld([{ name: "a", address: "a", files, units, processes }]).world.host("a");
    const host: Host = {
      ...fake,
      observe: async (question) => ({
        ...(await fake.observe(question)),
        addresses: [],
        ...(dataAt && { data: dataAt(question.data) }),
      }),
      async act([action]) {
        const rest = { isCut: false, supervisor: [], kernel: undefined, lastPid: 1, memoryLimitBytes: undefined };
        if (action?.do === "read-logs") action.answer({ lines: [], start: log, ...rest });
      },
    };
    return placementOf(await findMember(host, targetA, undefined), { kind: "local" });
  }

  const stopped = { command: "/usr/bin/etcd --name=a --data-dir=/srv/new", log: startedOn("/srv/old") };
  const refused = { obstacle: { what: "its data is in /srv/old, and its next start would use /srv/new" } };

  test("is not repaired while its data is where the log says", async () => {
    expect(await placementWith(stopped)).toMatchObject(refused);
  });

  test("is not repaired while it runs on what its configuration file said before", async () => {
    const running = ["/usr/bin/etcd", "--config-file=/e.yml"];
    const log = logOf(running, {}, { "data-dir": "/srv/old" });
    expect(await placementWith({ command: running.join(" "), log, running })).toMatchObject(refused);
  });

  test("is repaired once its data was moved", async () => {
    const dataAt = (directory: string): DataFact =>
      directory === "/srv/new" ? { kind: "member", clusterId: "1", memberId: "2" } : { kind: "absent" };
    expect(await placementWith({ ...stopped, dataAt })).toMatchObject({ member: { data: "/srv/new" } });
  });

  test("is not mistaken for another member that writes to the same file", async () => {
    const unit = { ...stopped, command: "/usr/bin/etcd --name=b --data-dir=/srv/new", output: "append:/var/log/kv" };
    expect(await placementWith(unit)).toMatchObject({ member: { data: "/srv/new" } });
  });

  test("has the variables that `env` sets", async () => {
    const unit = { command: "/usr/bin/env ETCD_DATA_DIR=/srv/old /usr/bin/etcd --name=a", log: [] };
    expect(await placementWith(unit)).toMatchObject({ member: { data: "/srv/old" } });
  });
});

describe.each([true, false])(
  "a script that names the peer URL only at a first start, while it runs: %s",
  (isRunning) => {
    const again = ["etcd", "--name=a", "--listen-peer-urls=http://0.0.0.0:2380", "--data-dir=/data/a"];
    const first = `${again.join(" ")} --initial-advertise-peer-urls=http://a.kv:2380`;
    const script = `if [ -e /data/member_id ]; then exec ${again.join(" ")}; fi\nexec ${first}`;
    const stated = { "data-dir": "/data/a", "initial-advertise-peer-urls": "http://10.244.0.89:2380" };
    const log = logOf(again, {}, stated);

    test.each([
      ["3.5", log],
      ["3.4", log.filter((line) => !line.includes("Running: "))],
    ])("has that URL, and not the pod's address that etcd %s has put in its place", async (_, lines) => {
      const { workload } = await connect(
        pod("a-0", { command: ["sh", "-ec", script], log: lines, isRunning, hasOutsideVariables: true }),
      );
      expect(workload.members[0]?.peer.urls).toEqual(["http://a.kv:2380"]);
    });
  },
);
