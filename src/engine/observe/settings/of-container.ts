/** What an image adds to the command of a container or a pod. Pure. */
import type { Definition } from "./reading.ts";

export const isBitnami = ({ image = "", environment }: Pick<Definition, "image" | "environment">): boolean =>
  /bitnami/.test(image) || ["BITNAMI_DEBUG", "BITNAMI_APP_NAME"].some((name) => name in environment);

const bitnamiData = "/bitnami/etcd/data";

/** @param given its arguments are empty, or only flags, where the image names the program */
export function definitionOfContainer(given: Definition): Definition {
  const [first = "-"] = given.arguments;
  const words = first.startsWith("-") ? ["etcd", ...given.arguments] : given.arguments;
  const isDirect = given.arguments.length > 0 && /(?:^|\/)etcd$/.test(words[0] ?? "");
  if (!isBitnami(given) || isDirect) return { ...given, arguments: words };
  // Some versions of its script keep another value of this variable, and others replace it. Only etcd's log tells.
  const { ETCD_DATA_DIR: data = bitnamiData, ...others } = given.environment;
  const environment = data.replace(/\/$/, "") === bitnamiData ? { ...others, ETCD_DATA_DIR: data } : others;
  return { ...given, arguments: words, environment, hasUnreadScript: true };
}
