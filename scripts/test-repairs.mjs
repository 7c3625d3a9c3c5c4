/** `npm run test:repairs`: stages faults on generated set-ups, and follows doctor's advice. `--help` has the rest. */
import { install } from "./ready.mjs";

install();
await import("../test/repairs/main.ts");
