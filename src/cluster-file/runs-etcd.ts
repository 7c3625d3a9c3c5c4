/** Whether a container's command starts a member of etcd. */

/** A command that only names etcd's other programs, such as a client's or a backup's, runs no member. */
export function runsEtcd(
  image: string,
  command: readonly string[],
  environment: Readonly<Record<string, string>> = {},
): boolean {
  if (isProxy(command)) return false;
  if (isEtcd(command[0])) return true;
  const words = wordsIn(command);
  if (isEtcdImage(image)) return words.some(isEtcd) || !/^tail\b|\b(?:etcdctl|etcdutl|sleep)\b/.test(command.join(" "));
  // In `--store etcd`, it is the value of another program's flag.
  const program = words.findIndex((word, at) => isEtcd(word) && !/^--[\w-]+$/.test(words[at - 1] ?? ""));
  if (program !== -1 && words.slice(program).some((word) => memberFlag.test(word))) return true;
  const last = words.at(-1) ?? "";
  const isScript = /\.sh$|entrypoint$/.test(last) || (program !== -1 && isEtcd(last));
  return isScript && ["ETCD_LISTEN_CLIENT_URLS", "ETCD_LISTEN_PEER_URLS"].some((name) => name in environment);
}

/** Why `runsEtcd` says no, as a clause. It quotes no command, which may have a password. */
export function whyNoMember(image: string, command: readonly string[]): string {
  if (isProxy(command)) return "it runs a proxy of etcd";
  return isEtcdImage(image) ? "its command starts no member" : `neither its image ${image} nor its command is etcd's`;
}

const isEtcdImage = (image: string): boolean =>
  /(?:^|-)etcd(?:-(?:wrapper|amd64|arm|arm64|ppc64le|s390x))?(?:[:@]|$)/.test(image.slice(image.lastIndexOf("/") + 1));

/** `etcd grpc-proxy` and `etcd gateway` pass requests on, and have no data. An image's entry point may be etcd. */
export function isProxy(command: readonly string[]): boolean {
  const words = wordsIn(command);
  return words.some((word, at) => /^(?:grpc-proxy|gateway)$/.test(word) && (at === 0 || isEtcd(words[at - 1])));
}

const memberFlag = /^--?(?:name|data-dir|(?:listen|advertise)-client-urls|listen-peer-urls|initial-[a-z-]+)(?:=|$)/;

const isEtcd = (word: string | undefined): boolean => /(?:^|\/)etcd$/.test(word ?? "");

/** Also those of a shell's script. */
const wordsIn = (command: readonly string[]): string[] =>
  command.flatMap((word) => word.split(/[\s\\]+/)).filter((word) => word !== "");
