/** The pages that a walk has reached. In a sound file, exactly one way leads to each page. */
export class PageClaims {
  #reached = new Uint8Array(1_024);

  /** @returns false when one of these pages was reached before */
  claim(first: number, count: number): boolean {
    const end = first + count;
    if (end > this.#reached.length) {
      const shorter = this.#reached;
      this.#reached = new Uint8Array(2 * end);
      this.#reached.set(shorter);
    }
    for (let page = first; page < end; page += 1) {
      if (this.#reached[page] === 1) return false;
      this.#reached[page] = 1;
    }
    return true;
  }
}
