/** The clients of a life, each with the access that it must have. */
import { join } from "node:path";
import type { Credentials } from "./site.ts";

/** `changing` lasts from the consent to a revocation or a new CA until that has finished. */
export type Access = "allowed" | "changing" | "revoked" | "of a dropped CA";

export interface Client extends Credentials {
  access: Access;
}

/** The writer and the judge use the newest certificate of this client. */
export const application = "application";

export class Clients {
  readonly all: Client[] = [];
  #directories = 0;
  private readonly parent: string;

  constructor(parent: string) {
    this.parent = parent;
  }

  get application(): Client {
    return this.all.findLast(({ name }) => name === application)!;
  }

  with(...accesses: readonly Access[]): Client[] {
    return this.all.filter(({ access }) => accesses.includes(access));
  }

  /** A client that gets new files twice during one change of the CA no longer has the first ones. */
  add(credentials: Credentials): void {
    const replaced = this.all.findIndex(({ name, access }) => name === credentials.name && access === "allowed");
    if (replaced >= 0) this.all.splice(replaced, 1);
    this.all.push({ ...credentials, access: "allowed" });
  }

  /** Where the next certificate is to be written. */
  newDirectory(): string {
    this.#directories += 1;
    return join(this.parent, `client-${this.#directories}`);
  }
}
