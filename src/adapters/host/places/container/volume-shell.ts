/** Keeps the shell in a member's helper container. The helper starts at first use, and is removed at the end. */
import { invariant } from "../../../../base/errors/errors.js";
import { quotePath } from "../../quote.js";
import { shellScript } from "../../shell-script.js";
import type { Shell } from "../../shell.js";
import type { HelperContainer, HelperRequest } from "./runtime.js";

const idleSeconds = 30;

type Kind = Pick<HelperRequest, "privileged" | "isRelay">;

export const helperCommand = ({ privileged }: Kind = {}): readonly string[] =>
  privileged?.command ?? ["/bin/sh", "-c", shellScript("host/places/container/keep-helper.sh", [idleSeconds])];

export function helperName(member: string, { privileged, isRelay }: Kind = {}): string {
  if (isRelay === true) return `quorate-relay-${member}`;
  return privileged === undefined ? `quorate-${member}` : `quorate-drill-${member}`;
}

export class HelperShell {
  readonly #helper: HelperContainer;
  readonly #data: string;
  #shell: Shell | undefined;
  #opening: Promise<void> | undefined;
  #isStarted = false;

  /** @param data the member's data directory */
  constructor(helper: HelperContainer, data: string) {
    this.#helper = helper;
    this.#data = data;
  }

  /** Resolves when `shell` can be used. @throws QuorateError E_CONTAINER, E_CONTAINER_DENIED */
  async ready(): Promise<void> {
    if (this.#opening === undefined && this.#shell !== undefined && this.#shell.ended === undefined) return;
    await (this.#opening ??= this.#open().finally(() => (this.#opening = undefined)));
  }

  shell(): Shell {
    if (this.#shell === undefined || this.#shell.ended !== undefined) this.#shell = this.#helper.openShell();
    return this.#shell;
  }

  /** The work gets a second shell in the same helper, which ends with it. */
  async asRoot(work: (shell: Shell) => Promise<void>): Promise<void> {
    await this.ready();
    const shell = this.#helper.openRootShell?.();
    invariant(shell !== undefined, "only the helper of an engine is entered as root");
    await work(shell).finally(() => shell.close());
  }

  /** A helper that another run uses is left to that run. Never rejects. */
  async close(): Promise<void> {
    await this.#opening?.catch(() => undefined);
    if (!this.#isStarted) return;
    const { isShared } = await this.#inspect().catch(() => ({ isShared: false }));
    await this.#shell?.close();
    if (!isShared) await this.#helper.remove().catch(() => undefined);
    this.#isStarted = false;
  }

  /** Where only the image names etcd's user, its data shows it. Files of root would keep etcd from starting. */
  async #open(): Promise<void> {
    await this.#helper.start();
    this.#isStarted = true;
    const { isShared, owner } = await this.#inspect();
    if (owner === undefined || isShared) return;
    await this.#shell?.close();
    await this.#helper.remove();
    await this.#helper.start(owner);
    await this.#inspect();
  }

  async #inspect(): Promise<{ isShared: boolean; owner: string | undefined }> {
    const script = shellScript("host/places/container/inspect-helper.sh", [quotePath(this.#data)]);
    const text = (await this.shell().run({ script })).stdout.toString("utf8");
    return { isShared: /^shared$/m.test(text), owner: /^owner (\d+:\d+)$/m.exec(text)?.[1] };
  }
}
