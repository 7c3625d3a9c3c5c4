/** The cases of `npm run test:cases -- losses` that have local members. */
import { needProgram } from "../support/programs.ts";
import { testLosses } from "./loss-tests.ts";

needProgram("curl");
needProgram("openssl");

testLosses({ heals: false });
