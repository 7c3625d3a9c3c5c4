/** The examples of the README and the docs. */
import { examplesOf, root } from "./examples.ts";

examplesOf(root);
