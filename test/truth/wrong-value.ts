/** Changes a byte of a value in a member's database, and finds the members that serve the wrong value. */
import { closeSync, openSync, readFileSync, writeSync } from "node:fs";
import { certificateFlags } from "./login.ts";
import type { Subject } from "./subject.ts";

const key = "/kept/77";
const right = "value";
const wrong = "Xalue";

/** etcd maps its database, so a running member serves the change at once. */
export async function flipValue(site: Subject, of: "leader" | "follower"): Promise<void> {
  for (const member of site.members) {
    const status = await site.run(site.program("etcdctl"), [
      "endpoint",
      "status",
      `--endpoints=${site.listensAt(member)}`,
      ...certificateFlags(site),
      "-w=json",
    ]);
    const [own, leader] = ["member_id", "leader"].map(
      (name) => new RegExp(`"${name}":(\\d+)`).exec(status.stdout)?.[1],
    );
    if (own === undefined || (own === leader) !== (of === "leader")) continue;
    const path = site.dataOf(member, "member/snap/db");
    const bytes = readFileSync(path);
    const file = openSync(path, "r+");
    for (let at = bytes.indexOf(key); at >= 0; at = bytes.indexOf(key, at + 1))
      writeSync(file, wrong, bytes.indexOf(right, at));
    closeSync(file);
    return site.note(`m${member} has a wrong value`);
  }
}

export interface Holders {
  readonly right: number;
  readonly wrong: number;
}

/** How many of these endpoints serve which value. */
export async function holdersAt(site: Subject, urls: readonly string[]): Promise<Holders> {
  const get = ["get", key, "--consistency=s", "--print-value-only", "--dial-timeout=1s", "--command-timeout=4s"];
  const answers = await Promise.all(
    urls.map((url) => site.run(site.program("etcdctl"), [...get, `--endpoints=${url}`, ...certificateFlags(site)])),
  );
  const count = (value: string): number => answers.filter(({ stdout }) => stdout.trim() === value).length;
  return { right: count(right), wrong: count(wrong) };
}
