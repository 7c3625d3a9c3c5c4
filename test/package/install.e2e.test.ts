/**
 * The installed command works outside the checkout.
 * @module-tag promise/package
 */
import { needNewestNpm } from "./npms.ts";
import { testReadmeInstall } from "./readme-install.ts";

testReadmeInstall(await needNewestNpm());
