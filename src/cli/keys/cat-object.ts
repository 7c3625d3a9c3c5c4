/** `quorate keys get KEY -o yaml|json`. */
import { Document, Scalar, visit } from "yaml";
import type { KeyValue } from "../../adapters/etcd/keys/api.ts";
import { keyText } from "../../data/keys/key-text.ts";
import { decodeObject, type DecodedObject } from "../../data/kubernetes/decode/decode-object.ts";
import { objectAt, stringifyJson, without, type JsonObject } from "../../data/kubernetes/json.ts";
import { isSecret, maskSecret } from "../../data/kubernetes/secrets.ts";
import { escapeActing, unicodeEscape } from "../../render/printable.ts";
import { hanging } from "../../render/wrap.ts";
import { exit, type Session } from "../session.ts";
import { written } from "./output.ts";

export interface ObjectOutput {
  readonly output?: "yaml" | "json";
  readonly showSecrets?: boolean;
  readonly showManagedFields?: boolean;
}

/** @returns the exit code */
export async function printObject(session: Session, kv: KeyValue, options: ObjectOutput): Promise<number> {
  const warn = (text: string): void => session.warn(...hanging("! ", text, session.layout.width));
  const decoded = decodeObject(kv.value);
  const { object, problem } = decoded;
  const shown = object === undefined ? undecoded(kv, decoded, options) : shownOf(object, options);
  const text = options.output === "json" ? `${stringifyJson(shown, 4)}\n` : yamlOf(shown);
  await written(session, escaped(text));
  if (problem !== undefined) warn(`${object === undefined ? "Not decoded" : "Not complete"}: ${problem}.`);
  if (isSecret(object) && options.showSecrets !== true) warn("The Secret is masked; see --show-secrets.");
  return problem === undefined ? exit.done : exit.degraded;
}

function shownOf(object: JsonObject, { showSecrets, showManagedFields }: ObjectOutput): JsonObject {
  const masked = showSecrets === true ? object : maskSecret(object);
  if (showManagedFields === true) return masked;
  return { ...masked, metadata: without(objectAt(masked, "metadata"), "managedFields") };
}

function undecoded({ key, value }: KeyValue, decoded: DecodedObject, { showSecrets }: ObjectOutput): JsonObject {
  const { problem = "", encryption } = decoded;
  const about = { key: keyText(key), problem, bytes: value.length };
  if (encryption !== undefined) return { ...about, encryption: { ...encryption } };
  const isMasked = about.key.includes("/secrets/") && showSecrets !== true;
  return { ...about, valueBase64: isMasked ? "[redacted]" : Buffer.from(value).toString("base64") };
}

/** YAML allows three more characters only as escapes. */
const escaped = (text: string): string => escapeActing(text).replaceAll(/[\ufeff\ufffe\uffff]/g, unicodeEscape);

/** Strings that the library would not quote, and that Go may read as something else. */
const misread = /^\s|^(<<|=)$|^[+-]?0[box]|^[\d.+-].*_/i;

/** kubectl reads YAML 1.1, in which `on` and `0123` are no strings, and some numbers of 1.2 too. */
function yamlOf(object: JsonObject): string {
  const document = new Document(object, {
    version: "1.1",
    compat: "core",
    sortMapEntries: true,
    aliasDuplicateObjects: false,
    // With this tag, the string "<<" would be written as the operator.
    merge: false,
    customTags: (tags) => tags.filter((tag) => typeof tag === "string" || !tag.tag.endsWith(":merge")),
  });
  visit(document, {
    Scalar(_, node) {
      const { value } = node;
      if (typeof value !== "string") return;
      // Only double quotes can have escapes.
      if (escaped(value) !== value || misread.test(value)) node.type = Scalar.QUOTE_DOUBLE;
    },
  });
  return document.toString({ indentSeq: false, lineWidth: 0, directives: false, doubleQuotedAsJSON: true });
}
