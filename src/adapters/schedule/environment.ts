/** What a unit inherits from the command that installs it, so that it finds the same programs and servers. */
import { existsSync } from "node:fs";
import { isAbsolute, join } from "node:path";
import { Secret } from "../pki/secret.ts";
import { isTemporary } from "./sandbox.ts";
import type { Job } from "./unit-text.ts";

const settings = [
  /^(TMPDIR|NODE_EXTRA_CA_CERTS|SSL_CERT_FILE|KUBECONFIG|DOCKER_CONTEXT|NO_PROXY|no_proxy)$/,
  /^QUORATE_(CACHE|SSH_CONFIG|HELPER_IMAGE|\w+_FILE)$/,
  /^AWS_(PROFILE|REGION|REQUEST_CHECKSUM_CALCULATION|\w+_FILE)$/,
];

/** These may have credentials before an "@". */
const addresses = [/^(https?|all)_proxy$/i, /^(GOPROXY|DOCKER_HOST|CONTAINER_HOST|AWS_ENDPOINT_URL(_S3)?)$/];

const systemdPath = ["/usr/local/sbin", "/usr/local/bin", "/usr/sbin", "/usr/bin", "/sbin", "/bin"];

/** Once a temporary directory is gone, anybody can make it again. So it comes last, and only if it has an etcd. */
export function programFolders({ PATH = "" }: NodeJS.ProcessEnv): string[] {
  const folders = PATH.split(":").filter((folder) => isAbsolute(folder));
  const lasting = folders.filter((folder) => !isTemporary(`${folder}/`));
  const withEtcd = folders.filter((folder) => existsSync(join(folder, "etcd")));
  return [...new Set([...lasting, ...systemdPath, ...withEtcd])];
}

export function inheritedFrom(env: NodeJS.ProcessEnv): Pick<Job, "environment" | "secrets"> {
  const environment: Record<string, string> = { PATH: programFolders(env).join(":") };
  const secrets: Record<string, Secret> = {};
  for (const name of Object.keys(env).sort()) {
    const value = env[name];
    if (!value) continue;
    const isAddress = addresses.some((pattern) => pattern.test(name));
    if (isAddress && value.includes("@")) secrets[name] = new Secret(value);
    else if (isAddress || settings.some((pattern) => pattern.test(name))) environment[name] = value;
  }
  return { environment, secrets };
}
