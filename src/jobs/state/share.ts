/** For commands that change the records without a job of their own on the hosts, such as a pause of healing. */
export { withSharedRecords, type AccessNote } from "../run/share-records.ts";
