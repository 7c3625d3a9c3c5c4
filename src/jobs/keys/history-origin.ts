/** Where an advised command finds the values of a history. */
import { keepHistory } from "../../adapters/records/saved-histories.js";
import type { KeyOrigin, KeySet } from "../../data/keys/key-set.js";
import type { Change, KeyHistory } from "../../data/undo/history.js";

/** The next search may replace a saved history, so advice names a link to it that stays. */
export const lastingOrigin = async (origin: KeyOrigin, { source }: KeyHistory): Promise<KeyOrigin> =>
  "file" in origin && source.kind === "history" ? { file: await keepHistory(origin.file) } : origin;

export const locateIn =
  (histories: readonly KeyHistory[]): NonNullable<KeySet["locate"]> =>
  async (kv) => {
    const writesIt = ({ value }: Change): boolean =>
      value !== undefined &&
      Buffer.compare(value.kv.key, kv.key) === 0 &&
      Buffer.compare(value.kv.value, kv.value) === 0;
    for (const history of histories) {
      const step = history.steps.find(({ changes }) => changes.some(writesIt));
      if (history.origin !== undefined && step !== undefined)
        return { origin: await lastingOrigin(history.origin, history), revision: step.position };
    }
    return undefined;
  };
