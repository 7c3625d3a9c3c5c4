import { objectAt, parseJson, textAt, type JsonObject } from "../json.ts";
import { decodeMessage } from "./message.ts";
import { servedDefinition } from "./served-definition.ts";
import { storedFormOf, type Encryption } from "./stored-form.ts";
import { messageOf, typeTable } from "./type-table.ts";

export interface DecodedObject {
  /** As the API serves it, without `metadata.resourceVersion`. Secrets are not masked. undefined: see `problem`. */
  readonly object: JsonObject | undefined;
  /** Why there is no object, or what it lacks. It has nothing of the object's data. */
  readonly problem: string | undefined;
  readonly encryption: Encryption | undefined;
}

const failed = (problem: string): DecodedObject => ({ object: undefined, problem, encryption: undefined });

/** Decodes a value that kube-apiserver has stored. No value makes it throw. */
export function decodeObject(value: Uint8Array): DecodedObject {
  const stored = storedFormOf(value);
  if (stored.form === "unknown") return failed(stored.reason);
  if (stored.form === "json") return decodeJson(value);
  if (stored.form === "encrypted") {
    const { provider, keyName } = stored;
    return { ...failed(`it is encrypted by ${provider} with the key ${keyName}`), encryption: { provider, keyName } };
  }
  const { apiVersion, kind, message } = stored;
  const release = `Kubernetes ${typeTable().release}`;
  const type = messageOf(apiVersion, kind);
  if (type === undefined) return failed(`${release} has no kind ${kind} in ${apiVersion}`);
  const unknown = new Set<string>();
  try {
    const object = servedDefinition({ apiVersion, kind, ...objectAt(decodeMessage(type, message, unknown)) });
    const lacks = `fields that ${release} does not have are left out: ${[...unknown].slice(0, 5).join(", ")}`;
    return { object, problem: unknown.size === 0 ? undefined : lacks, encryption: undefined };
  } catch (error) {
    // The message of a SyntaxError quotes the data.
    const why = error instanceof Error && !(error instanceof SyntaxError) ? error.message : "a field is no JSON";
    return failed(`its protobuf is no ${kind}: ${why}`);
  }
}

function decodeJson(value: Uint8Array): DecodedObject {
  try {
    const object = objectAt(parseJson(Buffer.from(value).toString()));
    if (textAt(object, "kind") === "") return failed("its JSON names no kind");
    return { object: servedDefinition(object), problem: undefined, encryption: undefined };
  } catch {
    return failed("its JSON is damaged");
  }
}
