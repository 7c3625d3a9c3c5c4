/**
 * `npm run test:truth`: disturbs local clusters, and compares quorate's verdicts and acts with what etcd's tools see.
 * Options: --cases N, --from N (the first case), --only A,B (these cases), --stored FILE (the cases in this file),
 * --jobs N, --release COMMIT (judge that build), --results FILE, --list, --keep, --verdicts,
 * --place docker|pods.
 */
import { labLacks } from "./lab-needs.mjs";
import { runCases } from "./seeded-cases.mjs";
import { installClients } from "./test-clients.mjs";

const isGiven = (flag) => process.argv.some((word) => word.startsWith(flag));

if (!isGiven("--verdicts") && !isGiven("--list")) {
  const lacks = labLacks() ?? (isGiven("--place") ? installClients() : undefined);
  if (lacks !== undefined) {
    console.error(lacks);
    process.exit(3);
  }
}
runCases("test/truth/main.ts");
