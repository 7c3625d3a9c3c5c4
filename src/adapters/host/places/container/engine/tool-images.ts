/** What a helper container is made of. Pure. */
import { usualHelperImage } from "../../../../../cluster-file/busybox-image.ts";

/** An image, and the options of `run` that it needs. */
export interface HelperWay {
  readonly image: string;
  readonly options: readonly string[];
}

/** Not every architecture has /lib64, and the engine refuses to mount what is missing. */
const toolDirectories = [
  ["/usr", "/bin", "/lib", "/lib64"],
  ["/usr", "/bin", "/lib"],
];

/**
 * In the order in which to try them. Where the usual image cannot be pulled, the member's own serves, with the shell and
 * the tools of the engine's machine mounted read-only. An image that the operator has named is never passed over.
 */
export function helperWays(image: string, ofMember: string): HelperWay[] {
  if (image !== usualHelperImage) return [{ image, options: [] }];
  const withToolsIn = (directories: readonly string[]): HelperWay => ({
    image: ofMember,
    options: [
      ...["--pull=never", "--no-healthcheck", "--env=PATH=/usr/bin:/bin"],
      ...directories.map((path) => `--mount=type=bind,source=${path},target=${path},readonly`),
    ],
  });
  return [{ image, options: [] }, ...toolDirectories.map(withToolsIn)];
}
