/** A shell script starts each member, and changes the member list unless it finds its files beside the data. */
import { fixedCases } from "../repairs/fixed-cases.ts";

fixedCases("units", {
  "the loss of all data and of member_id": "script=member-id,victims=all,fault=emptied,version=3.6.16",
  "a lost quorum whose script updates its member": "script=updates,victims=majority,version=3.5.30",
  "a lost quorum whose script counts the healthy members": "script=updates-if-healthy,victims=majority,version=3.5.30",
  "a member whose script would spoil a learner": "script=updates-if-healthy,version=3.5.30",
  "a lost quorum whose script replaces each joining member": "script=asks-list,victims=majority,version=3.5.30",
});
