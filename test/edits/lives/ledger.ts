/** The acknowledged writes of a life, and those of them that a plan has given up. Pure. */

/** The writes with a revision between these two. */
interface Span {
  readonly after: number;
  readonly before: number;
}

const isIn = ({ after, before }: Span, revision: number): boolean => revision > after && revision < before;

export class Ledger {
  /** A restore and a recovery go on above all earlier revisions, so these order the writes of a whole life. */
  readonly #revisions = new Map<string, number>();
  readonly #givenUp: Span[] = [];
  lastRevision = 0;

  acknowledge(key: string, revision: number): void {
    this.#revisions.set(key, revision);
    this.lastRevision = Math.max(this.lastRevision, revision);
  }

  giveUp(span: Span): void {
    this.#givenUp.push(span);
  }

  /** The keys that every member must have from now on, unless a later plan gives them up. */
  get owed(): string[] {
    const isOwed = (revision: number): boolean => !this.#givenUp.some((span) => isIn(span, revision));
    return [...this.#revisions].filter(([, revision]) => isOwed(revision)).map(([key]) => key);
  }

  keysIn(span: Span): string[] {
    return [...this.#revisions].filter(([, revision]) => isIn(span, revision)).map(([key]) => key);
  }
}
