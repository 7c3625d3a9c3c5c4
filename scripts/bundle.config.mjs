/**
 * Configuration of the bundler for the command line (scripts/ready.mjs). Each loaded file costs a millisecond, so the
 * code that verbs share is in two files: code for every command, and code that reads the cluster file and observes
 * members.
 */
export default {
  platform: "node",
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
