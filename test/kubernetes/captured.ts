/** Values that kube-apiserver 1.34.3 and its controllers stored for shop.yaml, and the JSON that it served for some. */
import { readFileSync } from "node:fs";

type ByKey = Readonly<Record<string, string>>;

const captured = JSON.parse(readFileSync(new URL("captured.json", import.meta.url), "utf8")) as Record<
  "stored" | "later" | "served",
  ByKey
>;

const decoded = (values: ByKey): ReadonlyMap<string, Buffer> =>
  new Map(Object.entries(values).map(([key, value]) => [key, Buffer.from(value, "base64")]));

export const stored: ReadonlyMap<string, Buffer> = decoded(captured.stored);
/** The Deployment has another image, the Secret another password, and the Lease another holder. */
export const later: ReadonlyMap<string, Buffer> = decoded(captured.later);
export const served: ByKey = captured.served;
