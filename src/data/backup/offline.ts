import type { Copy } from "./backup.ts";

/** The storage class, such as GLACIER, from which the store must restore a part of this copy before it can be read. */
export const offlineClassOf = ({ objects }: Pick<Copy, "objects">): string | undefined =>
  objects.find(({ offlineIn }) => offlineIn !== undefined)?.offlineIn;
