/** Prepares the checkout, and starts the runner (test/runner/main.ts) with the arguments of this process. */
import { ready } from "./ready.mjs";

ready();
await import("../test/runner/main.ts");
