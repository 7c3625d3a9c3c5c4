/** The value of `--initial-cluster`, split as etcd does it (client/pkg/types/urlsmap.go). No URL is checked. */

export interface InitialMember {
  readonly name: string;
  /** In the order of the text; "" for an entry without `=`. */
  readonly peerUrls: readonly string[];
}

/** Entries with one name are the URLs of one member. Space around a name or a URL is dropped. */
export function initialMembers(text: string | undefined): InitialMember[] {
  const urlsByName = new Map<string, string[]>();
  for (const entry of (text ?? "").split(",")) {
    if (entry.trim() === "") continue;
    const [before = "", ...after] = entry.split("=");
    const name = before.trim();
    const urls = urlsByName.get(name) ?? [];
    urls.push(after.join("=").trim());
    urlsByName.set(name, urls);
  }
  return Array.from(urlsByName, ([name, peerUrls]) => ({ name, peerUrls }));
}
