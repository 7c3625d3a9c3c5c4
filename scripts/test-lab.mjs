/**
 * `npm run test:lab`: tests the product on real hosts with systemd and sshd, which run in containers on this machine.
 * `-- adopt` runs only files with that word in their names.
 */
import { labLacks } from "./lab-needs.mjs";
import { ready } from "./ready.mjs";
import { testEtcdLacks } from "./test-etcd.mjs";
import { installPrograms } from "./test-programs.mjs";
import { limits, notRun, runVitest, summarize } from "./tiers.mjs";

ready();
installPrograms();
const lacks = (await testEtcdLacks()) ?? labLacks();
const outcome =
  lacks === undefined
    ? await runVitest("lab", { limit: 4 * limits.lab, args: process.argv.slice(2) })
    : notRun("lab", "lacking", lacks);
const code = summarize([outcome]);
/** 3 means that this machine cannot run the lab. */
process.exitCode = outcome.state === "lacking" ? 3 : code;
