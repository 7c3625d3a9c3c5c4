/** npm's `prepare`: builds dist before the package is packed, which an installation from a git URL does too. */
import { buildIfStale } from "./ready.mjs";

buildIfStale();
