/**
 * `npm run test:rescue`: breaks local clusters, and compares what quorate gets back with what etcd's own tools get.
 * Options: --cases N, --seed N (the first case), --only A,B (these cases), --jobs N, --list.
 */
import { runCases } from "./seeded-cases.mjs";

runCases("test/rescue/main.ts");
