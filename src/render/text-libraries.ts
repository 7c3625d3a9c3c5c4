/**
 * string-width and wrap-ansi, loaded when a text needs them. Loading builds Unicode tables, which takes about as long
 * as all of `quorate health`. The bundled command line has its own form of this module (scripts/bundle.mjs).
 */
import { createRequire } from "node:module";
import type stringWidth from "string-width";
import type wrapAnsi from "wrap-ansi";

interface TextLibraries {
  readonly stringWidth: typeof stringWidth;
  readonly wrapAnsi: typeof wrapAnsi;
}

let loaded: TextLibraries | undefined;

export function loadTextLibraries(): TextLibraries {
  loaded ??= {
    stringWidth: requireDefault("string-width") as typeof stringWidth,
    wrapAnsi: requireDefault("wrap-ansi") as typeof wrapAnsi,
  };
  return loaded;
}

const requireDefault = (name: string): unknown =>
  (createRequire(import.meta.url)(name) as { readonly default: unknown }).default;
