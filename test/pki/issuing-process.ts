/** Issues one member's certificates: `issuing-process.ts STATE_FOLDER MEMBER`. */
import { openAuthority } from "../../src/adapters/pki/open-authority.ts";
import { exampleSpec } from "./example-spec.ts";

const [folder, member] = process.argv.slice(2);
if (folder === undefined || member === undefined) throw new Error("usage: issuing-process.ts STATE_FOLDER MEMBER");
await openAuthority(exampleSpec(folder)).issue(member);
