/** The spec under its earlier names. */
import { loadSpec as loadTodays, parseSpec as parseTodays } from "../../cluster-file/load.js";
import type { Spec, TlsSpec } from "../../cluster-file/spec.js";
import { addAliases, type Aliases, type Presence, type Always } from "./aliases.js";

interface ServiceNames {
  /** @deprecated Use `unit` of each member; this is that of the first. */
  readonly unit: string;
}

interface TlsNames {
  /** @deprecated Use `supplied`. */
  readonly given: TlsSpec["supplied"];
  /** @deprecated Use `suppliedClient`. */
  readonly givenClient: TlsSpec["suppliedClient"];
}

export interface AliasedSpec<P extends Presence> extends Spec {
  readonly service: Spec["service"] & Aliases<ServiceNames, P>;
  readonly tls: (TlsSpec & Aliases<TlsNames, P>) | undefined;
}

/** A frozen copy with the earlier names. */
export function withSpecAliases(spec: Spec): AliasedSpec<Always> {
  const { service, tls, members } = spec;
  return Object.freeze({
    ...spec,
    service: Object.freeze(addAliases({ ...service }, { unit: members[0]?.unit ?? "" })),
    tls: tls && Object.freeze(addAliases({ ...tls }, { given: tls.supplied, givenClient: tls.suppliedClient })),
  });
}

/** The spec of the text of a cluster file. @throws QuorateErrors with all its mistakes */
export const parseSpec = (text: string, options: Parameters<typeof parseTodays>[1]): AliasedSpec<Always> =>
  withSpecAliases(parseTodays(text, options));

/** The spec of a cluster file. @throws QuorateError E_NO_FILE, or QuorateErrors with all its mistakes */
export const loadSpec = async (
  path: string,
  options?: Parameters<typeof loadTodays>[1],
): Promise<AliasedSpec<Always>> => withSpecAliases(await loadTodays(path, options));
