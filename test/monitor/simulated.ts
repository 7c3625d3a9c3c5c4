import { copyFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { loadSpec } from "../../src/cluster-file/load.ts";
import type { Spec } from "../../src/cluster-file/spec.ts";
import { limitOf } from "../../src/serve/monitor/loop.ts";
import { pacesOf } from "../../src/serve/monitor/settings.ts";
import { Watched } from "../../src/serve/monitor/watched.ts";
import type { World } from "../../src/world/world.ts";
import { attempt } from "../fake/attempt.ts";
import { FakeWorld } from "../fake/fake-world.ts";

/** Cluster files in a folder, each with a fake world. They have no TLS, since fake certificates cannot be listed. */
export class Simulated {
  readonly #worlds = new Map<string, FakeWorld>();
  /** Worlds that were opened, and those of them that were not closed. */
  opened = 0;
  unclosed = 0;
  readonly folder: string;

  constructor(folder: string) {
    this.folder = folder;
  }

  /** Writes the file, and creates the cluster. */
  async add(name: string, file = `${name}.yaml`): Promise<FakeWorld> {
    const path = join(this.folder, file);
    const members = "members: { a: 10.64.3.7, b: 10.64.3.8, c: 10.64.3.9 }";
    writeFileSync(path, `name: ${name}\ntls: off\netcd: { version: 3.5.30 }\n${members}\n`);
    const world = new FakeWorld(await loadSpec(path));
    this.#worlds.set(path, world);
    const { report, error } = await attempt(world);
    if (report?.outcome !== "done") throw new Error(`${name} was not created`, { cause: error });
    return world;
  }

  /** Another file for the same fake world, which is much faster than creating a cluster. */
  copy(world: FakeWorld, file: string): void {
    copyFileSync(world.spec.file, join(this.folder, file));
    this.#worlds.set(join(this.folder, file), world);
  }

  /** The caller closes it. */
  watch(world: FakeWorld, open = this.open): Watched {
    const settings = { pace: { api: "100ms" } };
    return new Watched(world.spec.file, {
      settings,
      cwd: this.folder,
      env: {},
      stateDir: join(this.folder, ".serve"),
      paces: pacesOf(settings),
      channels: [],
      limits: { surveys: limitOf(1), examinations: limitOf(1), jobs: limitOf(1) },
      open,
      log: () => undefined,
      emit: () => undefined,
    });
  }

  readonly open = async (spec: Spec): Promise<World> => {
    const session = this.#worlds.get(spec.file)!.session(undefined, spec);
    this.opened += 1;
    this.unclosed += 1;
    return { ...session, close: () => session.close().finally(() => (this.unclosed -= 1)) };
  };
}
