/** The shared value `authentication`: whether it is enabled, and since which Raft index that is known. */
import type { Spec } from "../../../cluster-file/spec.ts";
import { joinSwitches, parseSwitch, type AuthSwitch } from "../../pki/auth-switch.ts";
import { readUserRecords, writeUserRecords } from "../../pki/user-records.ts";
import type { SharedValue } from "./values.ts";

export function switchValue(spec: Spec, isSigned: boolean): SharedValue<AuthSwitch> {
  return {
    isJoined: true,
    read: async () => readUserRecords(spec).authentication,
    async adopt(theirs) {
      const records = readUserRecords(spec);
      const authentication = joinSwitches(records.authentication, parseSwitch(theirs), isSigned);
      if (authentication !== records.authentication)
        await writeUserRecords(spec.stateDir, { ...records, authentication });
    },
  };
}
