/** This machine as a host with a temporary folder, for tests that also check real files and processes. */
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir, userInfo } from "node:os";
import { join } from "node:path";
import { execFileSync } from "node:child_process";
import type { Host, HostAction, HostQuestion, Reachable } from "../../src/adapters/host/host.ts";
import { openLocalHost } from "../../src/adapters/host/local-host.ts";
import { createHash } from "node:crypto";

export const me = { owner: userInfo().username, group: execFileSync("id", ["-gn"], { encoding: "utf8" }).trim() };

export interface LocalTrial {
  readonly folder: string;
  readonly unitPath: string;
  readonly state: string;
  open(): Host;
  put(path: string, content: string, mode?: string): HostAction;
  observe(host: Host, question?: Partial<HostQuestion>): Promise<Reachable>;
  remove(): Promise<void>;
}

export async function localTrial(): Promise<LocalTrial> {
  const folder = await mkdtemp(join(tmpdir(), "quorate-host-"));
  const unitPath = join(folder, "run-etcd");
  const state = join(folder, "state");
  const opened: Host[] = [];
  const trial: LocalTrial = {
    folder,
    unitPath,
    state,
    open() {
      const host = openLocalHost("a", {
        state,
        service: { kind: "process", unitPath },
        readIdentity: (bytes) => (bytes[0] === 0x57 ? { clusterId: "c1", memberId: "a1" } : undefined),
      });
      opened.push(host);
      return host;
    },
    put: (path, content, mode = "0644") => ({
      do: "put-file",
      path: join(folder, path),
      mode,
      ...me,
      sha256: createHash("sha256").update(content).digest("hex"),
      bytes: async () => new TextEncoder().encode(content),
    }),
    async observe(host, question = {}) {
      const service = { kind: "process", unit: "etcd", unitPath } as const;
      const nothing = { texts: [], stats: [], digests: [], releases: [], ports: [], wal: undefined };
      const observed = await host.observe({
        service,
        user: me.owner,
        ...nothing,
        data: join(folder, "data"),
        state,
        ...question,
      });
      if (observed.reach === "unreachable") throw observed.error;
      return observed;
    },
    async remove() {
      await trial.open().act([{ do: "stop", unit: "etcd", graceSeconds: 1 }]);
      await Promise.all(opened.map((host) => host.close()));
      await rm(folder, { recursive: true, force: true });
    },
  };
  return trial;
}
