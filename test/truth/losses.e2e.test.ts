/** The cases of `npm run test:truth` that have local members. */
import { needProgram } from "../support/programs.js";
import { testLosses } from "./loss-tests.js";

needProgram("curl");
needProgram("openssl");

testLosses({ heals: false });
