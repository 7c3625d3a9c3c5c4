/** `npm run test:cases`: runs generated cases of one kind. `--help` has the rest. */
import { install } from "./ready.mjs";

install();
await import("../test/cases/main.ts");
