/** The README's line with the npm that comes with Node 26. */
import { needOlderNpm } from "./npms.ts";
import { testReadmeInstall } from "./readme-install.ts";

testReadmeInstall(await needOlderNpm());
