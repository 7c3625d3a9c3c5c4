/** `npm run test:layouts`: changes etcd under generated layouts of listed clients. `--help` has the rest. */
import { install } from "./ready.mjs";

install();
await import("../test/layouts/main.ts");
