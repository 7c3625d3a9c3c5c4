/** The process of one case, or of one preparation. It prints its verdict as JSON, and the members end with it. */
import type { EditCase } from "./cases.ts";
import { deserialize } from "node:v8";
import { EditSite } from "./site.ts";
import { prepare, tryEdit } from "./trial.ts";

export interface Order {
  readonly task: "prepare" | "try";
  readonly case: EditCase;
  readonly folder: string;
  readonly main: string;
}

// JSON would drop the changes that remove a field.
const { task, case: one, folder, main } = deserialize(Buffer.from(process.argv[2] ?? "", "base64")) as Order;
// The ports are in the cluster file, and the members need no groups for a firewall.
const site = new EditSite({ folder, main, ports: [], isIsolated: false }, { version: one.version, size: 3 });
if (task === "prepare") await prepare(site, one);
else console.log(JSON.stringify(await tryEdit(site, one)));
