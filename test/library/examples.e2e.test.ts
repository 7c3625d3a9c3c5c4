/**
 * The examples of the README and the docs.
 * @module-tag promise/library
 */
import { examplesOf, root } from "./examples.ts";

examplesOf(root);
