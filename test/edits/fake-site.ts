/** A cluster on fake hosts, and what quorate answers to another cluster file. */
import { QuorateError, QuorateErrors } from "../../src/base/errors/errors.ts";
import { readSpec, type Reading } from "../../src/cluster-file/load.ts";
import type { Spec } from "../../src/cluster-file/spec.ts";
import { refused, type Plan } from "../../src/engine/plan/plan.ts";
import { withDeferredEdits } from "../../src/jobs/up/applied-file.ts";
import { planOf, survey } from "../../src/jobs/run/survey/survey.ts";
import { attempt, type Attempt, type AttemptOptions } from "../fake/attempt.ts";
import { FakePasswords } from "../fake/fake-passwords.ts";
import { FakeWorld } from "../fake/fake-world.ts";
import { baseFile, type BaseName } from "./bases.ts";
import { usualVersion } from "./cases.ts";
import { changed, type Edit, type File } from "./edit.ts";

export interface Answer {
  readonly isRefused: boolean;
  /** Each step and each notice, as text. */
  readonly lines: readonly string[];
}

export function fileOnHosts(base: BaseName, edits: readonly Edit[]): File {
  const file = baseFile(base, usualVersion, { "members.*.address": "10.0.0.1#", "ssh.user": "root" });
  return changed(file, ...edits.map(({ changes }) => changes));
}

const env = { PKI: "/home/me/pki", APP: "secret" };

function read(file: File): Reading {
  return readSpec(JSON.stringify(file), {
    file: "/home/me/trial/cluster.yaml",
    env,
    user: "me",
    group: "me",
    inspect: () => ({ kind: "file", worldWritable: false }),
  });
}

const isRefusal = (error: unknown): error is Error =>
  error instanceof QuorateErrors || (error instanceof QuorateError && error.code !== "E_BUG");

export class FakeSite {
  readonly #passwords = new FakePasswords();
  readonly world: FakeWorld;

  private constructor(world: FakeWorld) {
    this.world = world;
    world.operator.passwords = this.#passwords;
  }

  /** @returns undefined when no cluster can be made from this file */
  static async of(file: File, { isDue = false } = {}): Promise<FakeSite | undefined> {
    try {
      const site = new FakeSite(new FakeWorld(read(file).spec));
      // A supplied CA exists before the cluster does.
      if (site.world.spec.tls?.ca.kind !== "own") await site.world.operator.authority.client();
      site.world.operator.authority.shortLived = isDue;
      const { report } = await site.up(file);
      site.world.operator.authority.shortLived = false;
      return report?.outcome === "done" ? site : undefined;
    } catch (error) {
      if (isRefusal(error)) return undefined;
      throw error;
    }
  }

  up(file: File, options: AttemptOptions = {}): Promise<Attempt> {
    const { spec } = read(file);
    this.#provideFor(spec);
    return attempt(this.world, { ...options, spec, file: JSON.stringify(file) });
  }

  plan(file: File): Promise<Plan> {
    return this.#planFor(read(file).spec);
  }

  /** The hosts and passwords that the file names exist. */
  #provideFor(spec: Spec): void {
    this.world.add(spec);
    this.#passwords.sources.clear();
    for (const [name, { password }] of Object.entries(spec.auth?.users ?? {}))
      if (password !== undefined) this.#passwords.sources.set(name, "secret");
  }

  async #planFor(spec: Spec): Promise<Plan> {
    this.#provideFor(spec);
    const session = this.world.session(undefined, spec);
    return planOf(await withDeferredEdits(await survey(spec, session), session.ledger, env));
  }

  async answerTo(file: File): Promise<Answer> {
    try {
      const { spec, warnings } = read(file);
      const plan = await this.#planFor(spec);
      const steps = plan.stages.flatMap((stage) => stage.steps.map((step) => JSON.stringify(step)));
      const notices = [...warnings, ...plan.problems]
        .filter(({ code }) => code !== "E_VERSION_RISKY")
        .map(({ code, message }) => `${code}: ${message}`);
      return { isRefused: refused(plan), lines: [...notices, ...steps] };
    } catch (error) {
      if (isRefusal(error)) return { isRefused: true, lines: [error.message] };
      throw error;
    }
  }
}
