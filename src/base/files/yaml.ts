/** Reads YAML that another program owns, such as a manifest on a host. */
import { parseDocument, type Document, type SchemaOptions } from "yaml";

/** @returns undefined when the text is not one valid document, or has too many aliases */
export function yamlIn(text: string, options: SchemaOptions = {}): unknown {
  const document = parseDocument(text, { ...options, uniqueKeys: false });
  return document.errors.length > 0 ? undefined : valueIn(document);
}

/** As `yamlIn`, but of several documents the first, as kubelet reads a manifest. */
export function firstYamlIn(text: string): unknown {
  const document = parseDocument(text, { uniqueKeys: false, merge: true });
  return document.errors.some(({ code }) => code !== "MULTIPLE_DOCS") ? undefined : valueIn(document);
}

function valueIn(document: Document): unknown {
  try {
    return document.toJS({ maxAliasCount: 20 });
  } catch (error) {
    // The library reports unknown and excessive aliases in this way.
    if (error instanceof ReferenceError) return undefined;
    throw error;
  }
}

/** @returns the first error in the text; undefined when it has none */
export function syntaxErrorIn(text: string): { readonly line: number; readonly message: string } | undefined {
  // Kubernetes reads the first document of several.
  const error = parseDocument(text, { uniqueKeys: false }).errors.find(({ code }) => code !== "MULTIPLE_DOCS");
  // The other lines of the message quote the text, which may have a secret.
  return error && { line: error.linePos?.[0].line ?? 1, message: error.message.replace(/:?\n[^]*/, "") };
}
