/** More than the units, manifests and configuration files of one cluster. */
const mostTexts = 64;

/** Remembers the results of `read`, since every observation of a host brings the same texts again. */
export function byText<T>(read: (text: string) => T): (text: string) => T {
  const results = new Map<string, T>();
  return (text) => {
    if (results.has(text)) return results.get(text) as T;
    if (results.size === mostTexts) results.clear();
    const result = read(text);
    results.set(text, result);
    return result;
  };
}
