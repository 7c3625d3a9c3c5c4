/** Parses YAML, and reads that of other programs, such as a manifest on a host. */
import {
  parseDocument,
  YAMLParseError,
  type Document,
  type DocumentOptions,
  type ParseOptions,
  type SchemaOptions,
} from "yaml";

/** The library's `parseDocument`, which reports too deep a text as an error, but throws where a line follows deep blocks. */
export function parseYaml(text: string, options?: ParseOptions & DocumentOptions & SchemaOptions): Document.Parsed {
  try {
    return parseDocument(text, options);
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    const at = options?.lineCounter?.lineStarts.at(-2) ?? 0;
    const document = parseDocument("");
    document.errors.push(new YAMLParseError([at, at + 1], "RESOURCE_EXHAUSTION", "it is nested too deeply"));
    return document;
  }
}

/** @returns undefined when the text is not one valid document, or has too many aliases */
export function yamlIn(text: string, options: SchemaOptions = {}): unknown {
  const document = parseYaml(text, { ...options, uniqueKeys: false });
  return document.errors.length > 0 ? undefined : valueIn(document);
}

/** As `yamlIn`, but of several documents the first, as kubelet reads a manifest. */
export function firstYamlIn(text: string): unknown {
  const document = parseYaml(text, { uniqueKeys: false, merge: true });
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
  const error = parseYaml(text, { uniqueKeys: false }).errors.find(({ code }) => code !== "MULTIPLE_DOCS");
  // The other lines of the message quote the text, which may have a secret.
  return error && { line: error.linePos?.[0].line ?? 1, message: error.message.replace(/:?\n[^]*/, "") };
}
