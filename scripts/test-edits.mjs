/** `npm run test:edits`: edits the files of running clusters, and lets etcdctl judge. `--help` has the rest. */
import { install } from "./ready.mjs";

const args = process.argv.slice(2).flatMap((arg) => arg.split("="));
// The ID of an edit has a colon, and that of a life has none.
const namesLives = args.includes("--only") && !args[args.indexOf("--only") + 1]?.includes(":");

install();
if (args.includes("--team")) await import("../test/edits/team/main.ts");
else await import(args.includes("--lives") || namesLives ? "../test/edits/lives/main.ts" : "../test/edits/main.ts");
