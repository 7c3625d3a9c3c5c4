/**
 * Configuration of the bundler for the command line of a release (bundle-release.ts), as the releases up to 0.3 had it.
 */
import { build } from "rolldown";

/**
 * Puts string-width and wrap-ansi into a file that is required when a text needs them. In an ordinary chunk, their
 * regular expressions would be compiled at every start.
 */
const textLibraries = {
  name: "text-libraries",
  async load(id) {
    if (!id.endsWith("/render/text-libraries.js")) return null;
    const entry = `export { default as stringWidth } from "string-width";
      export { default as wrapAnsi } from "wrap-ansi";`;
    const { output } = await build({
      input: id,
      platform: "node",
      plugins: [{ name: "entry", load: (loaded) => (loaded === id ? entry : null) }],
      output: { format: "cjs" },
      write: false,
    });
    this.emitFile({ type: "asset", fileName: "text-libraries.cjs", source: output[0].code });
    return `import { createRequire } from "node:module";
      let loaded;
      export const loadTextLibraries = () => (loaded ??= createRequire(import.meta.url)("./text-libraries.cjs"));`;
  },
};

export default {
  platform: "node",
  plugins: [textLibraries],
  // Only vaults in S3 need the AWS SDK. It stays a dependency, so that it can be updated and finds its own plug-ins.
  external: [/^@aws-sdk\//],
  output: {
    codeSplitting: {
      groups: [
        { name: "start", test: /\/cli\/program\.js$/, priority: 1 },
        { name: "cluster", test: /\/cli\/world\.js$/ },
      ],
    },
  },
};
