/**
 * The X.509 library. It is imported only when certificates or requests are processed, because importing it takes longer
 * than everything else in this folder together.
 */
export type X509Library = typeof import("@peculiar/x509");

let loading: Promise<X509Library> | undefined;

/** Import the library once. Where certificates will be needed, call this early and do not wait for it. */
export const x509 = (): Promise<X509Library> => (loading ??= load());

async function load(): Promise<X509Library> {
  await new Promise(setImmediate); // the imports below block, so first start the work that the caller has queued
  await import("reflect-metadata"); // the library's dependency container needs this and does not load it
  return import("@peculiar/x509");
}
