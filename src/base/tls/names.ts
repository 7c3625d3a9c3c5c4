/** Names in certificates match as in Go's crypto/x509, which etcd and etcdctl use. */

/** A wildcard stands for exactly one label, the first. */
export function matchesName(pattern: string, host: string): boolean {
  const listed = pattern.toLowerCase();
  if (listed === host.toLowerCase()) return true;
  const labels = host.toLowerCase().replace(/\.$/, "").split(".");
  if (!labels.every((label) => /^\w[\w-]*$/.test(label))) return false;
  return listed === labels.join(".") || (labels.length > 1 && listed === labels.with(0, "*").join("."));
}

/** Whether one of a certificate's names stands for a host name or an IP address. */
export const covers = (names: readonly string[], host: string): boolean =>
  names.some((name) => matchesName(inOneSpelling(name), inOneSpelling(host)));

/** An IPv6 address has many spellings. */
function inOneSpelling(name: string): string {
  const url = `http://[${name}]`;
  return name.includes(":") && URL.canParse(url) ? new URL(url).hostname : name;
}
