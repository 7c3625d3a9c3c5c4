/** @returns the text below the heading `## VERSION`; undefined when there is none, or it is empty */
export function changesOf(changelog, version) {
  const section = changelog.split(/^## /m).find((text) => text.startsWith(`${version}\n`));
  return section?.slice(version.length).trim() || undefined;
}
