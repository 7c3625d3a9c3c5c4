/** How the names of earlier releases are added to today's values. Only the library's entry and `--json` use them. */

/** The earlier names that a value is sure to have. */
export type Presence = string;
/** All: in a result of a function that the release with these names had. */
export type Always = string;
/** None: an exported type also describes results of newer functions, and values that a program builds itself. */
export type Maybe = never;

export type Aliases<Names, P extends Presence> = Partial<Names> & Pick<Names, keyof Names & P>;

/** Adds the names that `value` lacks. They are not enumerable, so they change no comparison, digest or journal. */
export function addAliases<T extends object, Names extends object>(value: T, names: Names): T & Names {
  for (const [name, alias] of Object.entries(names))
    if (!(name in value)) Object.defineProperty(value, name, { value: alias });
  return value as T & Names;
}

/** The named fields that have a value. */
export function fieldsOf(value: object, names: readonly string[]): Record<string, unknown> {
  return Object.fromEntries(
    Object.entries(value).filter(([name, field]) => names.includes(name) && field !== undefined),
  );
}
