/** `crashing-quorate.ts N ARGS…`: runs `quorate ARGS…` from the sources, and kills it at the N-th step boundary. */
import { run } from "../../src/cli/program.ts";
import { processTerminal } from "../../src/cli/terminal.ts";
import { crashingAt } from "./step-boundaries.ts";

const [at, ...args] = process.argv.slice(2);
process.exit(await crashingAt(Number(at), () => run(args, processTerminal())));
