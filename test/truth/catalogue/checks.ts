/** What must hold after a repair. Only etcd's own tools and the hosts' files are asked. */
import { expect } from "vitest";
import { insist, keysOf, memberList, untilServing, type Keys } from "../../harness/etcdctl.ts";
import type { OwnedPlace, WithEtcdctl } from "../../harness/place.ts";

/** Every member is a voter and has exactly these keys, and no alarm is raised. */
export async function expectWhole(place: WithEtcdctl, keys: Keys): Promise<void> {
  const [first = ""] = place.members;
  for (const member of place.members) expect(await keysOf(place, member), `the keys of ${member}`).toEqual(keys);
  const listed = (await memberList(place, first)).map(({ name, isLearner }) => ({ name, isLearner }));
  expect(listed, "etcd's member list").toEqual(place.members.map((name) => ({ name, isLearner: false })));
  expect(await insist(place, first, ["alarm", "list"]), "etcd's alarms").toBe("");
}

/** @param before `ownersFiles` before the fault. The test goes on after a failure, so that it shows all that is wrong. */
export async function expectUntouched(place: OwnedPlace, before: Readonly<Record<string, string>>): Promise<void> {
  const after = await place.ownersFiles();
  const differences = Object.keys({ ...before, ...after })
    .filter((name) => before[name] !== after[name])
    .map((name) => `${name}: was ${before[name] ?? "absent"}, is ${after[name] ?? "absent"}`);
  expect.soft(differences, "what differs of the owner's files").toEqual([]);
  expect.soft(await place.clusterFiles(), "cluster files").toEqual([]);
}

/** The owner raises `max-txn-ops`, and every member then takes a transaction that it refused. @param to above the present limit */
export async function expectEditTakesEffect(place: OwnedPlace, to: number): Promise<void> {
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
