/** The cases of `npm run test:truth` with healing and a spare. */
import { testLosses } from "../truth/loss-tests.js";

testLosses({ heals: true });
