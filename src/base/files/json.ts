/** What walks a value, such as JSON.stringify, overflows the stack some thousand levels down. */
const deepest = 500;

/** The value of a JSON text that others may have written or damaged; undefined when it is not JSON, or too deep. */
export function jsonIn(text: string): unknown {
  try {
    const value = JSON.parse(text) as unknown;
    return text.length > 2 * deepest && isTooDeep(value) ? undefined : value;
  } catch {
    return undefined;
  }
}

const isNested = (value: unknown): value is object => typeof value === "object" && value !== null;

function isTooDeep(value: unknown): boolean {
  let level = [value].filter(isNested);
  for (let depth = 0; depth < deepest && level.length > 0; depth += 1)
    level = level.flatMap((one) => Object.values(one).filter(isNested));
  return level.length > 0;
}
