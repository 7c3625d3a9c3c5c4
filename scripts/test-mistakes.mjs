/** `npm run test:mistakes`: spoils members' settings, and makes the edits that doctor prints. `--help` has the rest. */
import { install } from "./ready.mjs";

install();
await import("../test/repairs/mistakes/main.ts");
