/** Addresses within the page: #/clusters, #/clusters/ID/TAB/ITEM, and #/audit. */
export const pathOf = (...parts: readonly string[]): string => parts.map(encodeURIComponent).join("/");

export const linkTo = (id: string, ...below: readonly string[]): string => `#/${pathOf("clusters", id, ...below)}`;

export function currentRoute(): readonly string[] {
  try {
    return location.hash.split("/").slice(1).filter(Boolean).map(decodeURIComponent);
  } catch {
    return [];
  }
}
