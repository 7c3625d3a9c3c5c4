/**
 * `npm run test:truth`: disturbs local clusters, and compares quorate's verdicts and acts with what etcd's tools see.
 * Options: --cases N, --from N (the first case), --only A,B (these cases), --stored FILE (the cases in this file),
 * --jobs N, --release COMMIT (judge that build), --results FILE, --list.
 */
import { runCases } from "./seeded-cases.mjs";

await runCases("test/truth/main.ts");
