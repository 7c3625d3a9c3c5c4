/** The lines with which etcd 3.5 begins. real.e2e.test.ts has those of real programs. */
import type { Shape } from "./shapes.ts";

const line = (msg: string, fields: object): string =>
  JSON.stringify({ level: "info", ts: "2026-01-01T00:00:00.000Z", caller: "embed/etcd.go:1", msg, ...fields });

export function startLogOf({ final, settings }: Pick<Shape, "final" | "settings">, version = "3.5.30"): string[] {
  const variables = Object.entries(final.environment).map(([name, value]) =>
    line("recognized and used environment variable", { "variable-name": name, "variable-value": value }),
  );
  const stated = Object.entries(settings).filter(([name]) => /^name$|-dir$|-urls$/.test(name));
  return [
    "data dir = /printed/by/the/script",
    ...variables,
    line("Running: ", { args: final.arguments }),
    line("starting an etcd server", { "etcd-version": version, "data-dir": "a.etcd", ...Object.fromEntries(stated) }),
  ];
}
