/** The installed command works outside the checkout. */
import { needNewestNpm } from "./npms.ts";
import { testReadmeInstall } from "./readme-install.ts";

testReadmeInstall(await needNewestNpm(), { tags: ["promise/package"] });
