/** The cases of `npm run test:truth` with healing and a spare. */
import { testLosses } from "../truth/loss-tests.ts";

testLosses({ heals: true });
