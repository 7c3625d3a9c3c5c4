/** The acknowledged writes of a life, and those of them that a plan has given up. Pure. */

/** The writes with a revision between these two. */
export interface Span {
  readonly after: number;
  readonly before: number;
}

export class Ledger {
  /** A restore and a recovery go on above all earlier revisions, so these order the writes of a whole life. */
  readonly #revisions = new Map<string, number>();
  /** For each key, the first span that has taken it. */
  readonly #givenUp = new Map<string, Span>();
  #lastSpan: Span | undefined;
  lastRevision = 0;

  acknowledge(key: string, revision: number): void {
    this.#revisions.set(key, revision);
    this.lastRevision = revision;
  }

  /** Only writes that have been made can be given up. */
  giveUp(span: Span): void {
    for (const key of this.keysIn(span)) if (!this.#givenUp.has(key)) this.#givenUp.set(key, span);
    this.#lastSpan = span;
  }

  /** The last restore is undone: the writes after it are given up, and those that it has taken are owed again. */
  undoRestore(): void {
    const before = this.#lastSpan?.before;
    if (before === undefined) return;
    for (const [key, span] of this.#givenUp) if (span.before === before) this.#givenUp.delete(key);
    this.giveUp({ after: before - 1, before: Infinity });
    this.#lastSpan = undefined;
  }

  /** The keys that every member must have from now on, unless a later plan gives them up. */
  get owed(): string[] {
    return [...this.#revisions.keys()].filter((key) => !this.#givenUp.has(key));
  }

  keysIn({ after, before }: Span): string[] {
    return [...this.#revisions].filter(([, revision]) => revision > after && revision < before).map(([key]) => key);
  }
}
