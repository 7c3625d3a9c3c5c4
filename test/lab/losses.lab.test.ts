/** The cases of `npm run test:cases -- losses` with healing and a spare. */
import { testLosses } from "../truth/loss-tests.ts";

testLosses({ heals: true });
