/** The installed command works outside the checkout. */
import { needNewestNpm } from "./npms.js";
import { testReadmeInstall } from "./readme-install.js";

testReadmeInstall(await needNewestNpm());
