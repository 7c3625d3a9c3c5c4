/** vitest runs this before each test file, so every property has the seed of the run. */
import * as fc from "fast-check";
import { seed } from "./matrix.ts";

fc.configureGlobal({ seed });
