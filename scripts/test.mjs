/** Prepares the checkout, and starts the runner (test/runner/main.ts) with the arguments of this process. */
import { register } from "node:module";
import { ready } from "./ready.mjs";

ready();
register("../test/support/typescript-loader.mjs", import.meta.url);
await import("../test/runner/main.ts");
