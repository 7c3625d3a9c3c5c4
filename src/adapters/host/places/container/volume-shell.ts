/**
 * Keeps the shell in a member's helper container. The helper starts at first use. It is removed when the access ends, or
 * without one when its user does.
 */
import { invariant } from "../../../../base/errors/errors.ts";
import { currentAccess, demandNotClosing, PerAccess } from "../../access.ts";
import { quotePath } from "../../quote.ts";
import { shellScript } from "../../shell-script.ts";
import type { Shell } from "../../shell.ts";
import type { HelperContainer, HelperRequest } from "./runtime.ts";

const idleSeconds = 30;

type Kind = Pick<HelperRequest, "privileged" | "isRelay">;

export const helperCommand = ({ privileged }: Kind = {}): readonly string[] =>
  privileged?.command ?? ["/bin/sh", "-c", shellScript("host/places/container/keep-helper.sh", [idleSeconds])];

export function helperName(member: string, { privileged, isRelay }: Kind = {}): string {
  if (isRelay === true) return `quorate-relay-${member}`;
  return privileged === undefined ? `quorate-${member}` : `quorate-drill-${member}`;
}

interface Inspection {
  readonly isShared: boolean;
  readonly owner: string | undefined;
}

/** Those who have a shell in one helper. */
class HelperUsers {
  readonly all = new Set<HelperShell>();

  /** One after the other, so that the last one finds the helper unused. */
  async close(): Promise<void> {
    for (const user of this.all) await user.remove();
  }
}

const usersOfHelpers = new PerAccess<HelperUsers>();

export class HelperShell {
  readonly #helper: HelperContainer;
  readonly #data: string;
  #shell: Shell | undefined;
  #opening: Promise<void> | undefined;
  #removing: Promise<void> | undefined;
  #users: HelperUsers | undefined;
  #isStarted = false;
  /** It is closed, and its shell keeps the helper running for the next user. */
  #isIdle = false;
  #mayHoldLock = false;

  /** @param data the member's data directory */
  constructor(helper: HelperContainer, data: string) {
    this.#helper = helper;
    this.#data = data;
  }

  /** Resolves when `shell` can be used. @throws QuorateError E_CONTAINER, E_CONTAINER_DENIED */
  async ready(): Promise<void> {
    demandNotClosing();
    this.#isIdle = false;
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

  /** A lock ends with its shell, so that shell is not passed on. */
  noteLock(): void {
    this.#mayHoldLock = true;
  }

  /** Never rejects. */
  async close(): Promise<void> {
    await this.#opening?.catch(() => undefined);
    if (!this.#mayStay()) return this.remove();
    if (this.#mayHoldLock) {
      await this.#shell?.close();
      this.#mayHoldLock = false;
      this.shell();
    }
    this.#isIdle = true;
  }

  /** A helper that another run uses is left to that run. Never rejects. */
  remove(): Promise<void> {
    return (this.#removing ??= this.#remove().finally(() => (this.#removing = undefined)));
  }

  #mayStay(): boolean {
    const isOwned = this.#users !== undefined && currentAccess()?.state === "open";
    return isOwned && this.#isStarted && this.#helper.mayStay?.() !== false;
  }

  async #remove(): Promise<void> {
    this.#isIdle = false;
    await this.#opening?.catch(() => undefined);
    if (!this.#isStarted) return;
    const { isShared } = await this.#inspect().catch(() => ({ isShared: false }));
    await this.#shell?.close();
    if (!isShared) await this.#helper.remove().catch(() => undefined);
    this.#isStarted = false;
  }

  /** Where only the image names etcd's user, its data shows it. Files of root would keep etcd from starting. */
  async #open(): Promise<void> {
    this.#users = usersOfHelpers.get(this.#helper.id, (access) => access.ownHelper(new HelperUsers()));
    this.#users?.all.add(this);
    const { isShared, owner } = (await this.#takeOver()) ?? (await this.#start());
    if (owner === undefined || isShared) return;
    await this.#shell?.close();
    await this.#helper.remove();
    await this.#helper.start(owner);
    await this.#inspect();
  }

  /** @returns undefined when no earlier user has left a shell that still answers */
  async #takeOver(): Promise<Inspection | undefined> {
    const earlier = [...(this.#users?.all ?? [])].find((user) => user.#isIdle);
    if (earlier === undefined) return undefined;
    this.#users?.all.delete(earlier);
    this.#shell = earlier.#shell;
    this.#isStarted = true;
    earlier.#shell = undefined;
    earlier.#isStarted = false;
    return this.#inspect().catch(() => undefined);
  }

  async #start(): Promise<Inspection> {
    await this.#helper.start();
    this.#isStarted = true;
    return this.#inspect();
  }

  async #inspect(): Promise<Inspection> {
    const script = shellScript("host/places/container/inspect-helper.sh", [quotePath(this.#data)]);
    const text = (await this.shell().run({ script })).stdout.toString("utf8");
    return { isShared: /^shared$/m.test(text), owner: /^owner (\d+:\d+)$/m.exec(text)?.[1] };
  }
}
