/** The README's line with the npm that comes with Node 26. */
import { needOlderNpm } from "./npms.js";
import { testReadmeInstall } from "./readme-install.js";

testReadmeInstall(await needOlderNpm());
