/** The README's line with the versions of npm that the gate leaves out. */
import { needOlderNpms } from "./npms.js";
import { testReadmeInstall } from "./readme-install.js";

for (const npm of await needOlderNpms()) testReadmeInstall(npm);
