/** `npm run test:edits`: edits the files of running local clusters, and lets etcdctl judge. `--help` has the rest. */
import { install } from "./ready.mjs";

install();
await import("../test/support/typescript-loader.mjs");
await import("../test/edits/main.ts");
