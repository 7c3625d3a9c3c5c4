/** Reads YAML that another program owns, such as a manifest on a host. */
import { parseDocument, type SchemaOptions } from "yaml";

/** @returns undefined when the text is not one valid document, or has too many aliases */
export function yamlIn(text: string, options: SchemaOptions = {}): unknown {
  const document = parseDocument(text, { ...options, uniqueKeys: false });
  if (document.errors.length > 0) return undefined;
  try {
    return document.toJS({ maxAliasCount: 20 });
  } catch (error) {
    // The library reports unknown and excessive aliases in this way.
    if (error instanceof ReferenceError) return undefined;
    throw error;
  }
}
