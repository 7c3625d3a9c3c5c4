/** The examples of the README and the docs. */
import { examplesOf, root } from "./examples.js";

examplesOf(root);
