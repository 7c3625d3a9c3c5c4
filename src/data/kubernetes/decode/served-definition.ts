/** CustomResourceDefinitions are stored as v1beta1, which no API server has served since 1.22. */
import { listAt, objectAt, valueAt, without, type Json, type JsonObject } from "../json.ts";

/** The fields that v1beta1 has once for all versions, and their names in each version of v1. */
const shared: Readonly<Record<string, string>> = {
  validation: "schema",
  subresources: "subresources",
  additionalPrinterColumns: "additionalPrinterColumns",
  selectableFields: "selectableFields",
};

/** Every other object is returned as it is. */
export function servedDefinition(object: JsonObject): JsonObject {
  if (object["apiVersion"] !== "apiextensions.k8s.io/v1beta1" || object["kind"] !== "CustomResourceDefinition")
    return object;
  const stored = objectAt(object, "spec");
  const spec = { ...without(stored, "version", ...Object.keys(shared)) };
  spec["versions"] = listAt(stored, "versions").map((version) => versionOf(objectAt(version), stored));
  if (stored["preserveUnknownFields"] !== true) delete spec["preserveUnknownFields"];
  if (stored["conversion"] !== undefined) spec["conversion"] = conversionOf(objectAt(stored, "conversion"));
  return { ...object, apiVersion: "apiextensions.k8s.io/v1", spec };
}

function versionOf(stored: JsonObject, spec: JsonObject): Json {
  const version = { ...stored };
  for (const [from, to] of Object.entries(shared)) {
    const value = spec[from];
    if (value !== undefined) version[to] = value;
  }
  const columns = listAt(version, "additionalPrinterColumns").map((column) => ({
    ...without(objectAt(column), "JSONPath"),
    jsonPath: valueAt(column, "JSONPath") ?? "",
  }));
  return columns.length === 0 ? version : { ...version, additionalPrinterColumns: columns };
}

function conversionOf({ strategy = "None", webhookClientConfig, conversionReviewVersions }: JsonObject): Json {
  if (webhookClientConfig === undefined) return { strategy };
  const webhook = { clientConfig: webhookClientConfig, conversionReviewVersions: conversionReviewVersions ?? null };
  return { strategy, webhook };
}
