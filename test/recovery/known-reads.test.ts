/** Which entries of a WAL need no replay. */
import { expect, test } from "vitest";
import { storeChangedBy } from "../../src/adapters/etcd/wal/requests.ts";

/** Field 100, with the request's ID. */
const header = "a206020801";

test.each([
  ["lists the alarms", "5200", "none"],
  ["lists the alarms of one kind", "52021801", "none"],
  ["raises an alarm", "520408011801", "v3"],
  ["disarms an alarm", "520408021801", "v3"],
  ["has an alarm with an unknown field", "52022001", "v3"],
  ["has an unknown field beside the alarm", "52006200", "v3"],
  ["grants a lease", "4202080a", "v3"],
  ["compacts", "3a020805", "v3"],
  ["authenticates", "a23f00", "v3"],
  ["is unknown", "6200", "v3"],
])("an entry that %s", (_, request, store) => {
  expect(storeChangedBy({ index: 9n, term: 2n, isChange: false, data: Buffer.from(request + header, "hex") })).toBe(
    store,
  );
});
