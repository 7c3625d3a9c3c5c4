/** The outside judge: what must hold after a repair. It asks only etcdctl and the hosts' files, never quorate. */
import { existsSync, readdirSync } from "node:fs";
import { dirname } from "node:path";
import { expect } from "vitest";
import { insist, keysOf, memberList, untilServing, type Keys } from "./etcdctl.ts";
import type { WithEtcdctl, WithFiles, WithSettings } from "./place.ts";

/**
 * Every member serves at the first request, is a voter and has exactly these keys, and no alarm is raised.
 * @param why is added to the message of a failure
 */
export async function expectWhole(place: WithEtcdctl, keys: Keys, why = ""): Promise<void> {
  const [first = ""] = place.members;
  for (const member of place.members)
    expect(await keysOf(place, member, 0), `the keys of ${member}\n${why}`).toEqual(keys);
  const listed = (await memberList(place, first)).map(({ name, isLearner }) => ({ name, isLearner }));
  expect(listed, `etcd's member list\n${why}`).toEqual(place.members.map((name) => ({ name, isLearner: false })));
  expect(await insist(place, first, ["alarm", "list"]), `etcd's alarms\n${why}`).toBe("");
}

/** The names of the data that a repair has set aside, in the member's data directory or beside it. */
export function setAsideOf(place: WithFiles, member: string): string[] {
  const data = place.dataOf(member);
  const names = [data, dirname(data)].filter(existsSync).flatMap((folder) => readdirSync(folder));
  return names.filter((name) => name.includes(".aside-"));
}

/** The owner raises `max-txn-ops`, and every member then takes a transaction that it refused. @param to above the present limit */
export async function expectEditTakesEffect(place: WithEtcdctl & WithSettings, to: number): Promise<void> {
  const transaction = `\n${"get /none\n".repeat(to)}\n\n`;
  const answers = (): Promise<string[]> =>
    Promise.all(
      place.members.map(async (member) => {
        const { code, stderr } = await place.etcdctl(member, ["txn"], transaction);
        return code === 0 ? "taken" : stderr;
      }),
    );
  const refused = place.members.map(() => expect.stringContaining("too many operations"));
  expect(await answers(), "a long transaction before the edit").toEqual(refused);
  await place.editAndRestart("max-txn-ops", String(to));
  await untilServing(place);
  expect(await answers(), "a long transaction after the edit").toEqual(place.members.map(() => "taken"));
}
