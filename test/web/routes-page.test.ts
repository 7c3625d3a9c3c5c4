/** docs/reference/web-api.md lists the routes that the server has, and the role that each needs. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { appOf } from "../../src/serve/web/app.ts";
import { startSite } from "./site.ts";

const page = readFileSync(new URL("../../docs/reference/web-api.md", import.meta.url), "utf8");

/** The cells of the rows of the table under a heading, without its head. */
function rowsUnder(heading: string): string[][] {
  const section = page.split(/^## /m).find((text) => text.startsWith(`${heading}\n`)) ?? "";
  const rows = section.split("\n").filter((line) => line.startsWith("|"));
  return rows.slice(2).map((row) => row.split(/ ?\| ?/).slice(1));
}

const quotedIn = (cell = ""): string[] => [...cell.matchAll(/`([^`]+)`/g)].map(([, text = ""]) => text);
const actions = rowsUnder("Actions").flatMap(([cell]) => quotedIn(cell));
const listed = rowsUnder("Routes").flatMap(([cell, role]) =>
  quotedIn(cell)
    .flatMap((route) => (route.includes("ACTION") ? actions.map((action) => route.replace("ACTION", action)) : route))
    .map((route) => ({ route, role })),
);

/** In the notation of the page, where a route with an optional parameter is two routes. */
function asWritten(route: string): string[] {
  const written = route.replace(/:(\w+)\??/g, (_, name: string) => name.toUpperCase());
  return route.endsWith("?") ? [written.replace(/\/\w+$/, ""), written] : [written];
}

test("the page lists every route of the server, and no other", () => {
  const { routes } = appOf({ config: { names: [] } } as never);
  // Guards have the method ALL, and a route with its own middleware is there twice.
  const served = routes.flatMap(({ method, path }) => (method === "ALL" ? [] : asWritten(`${method} ${path}`)));
  expect(listed.map(({ route }) => route).sort()).toEqual([...new Set(served)].sort());
});

test("each route needs the role that the page names", async () => {
  // With a name besides loopback, the metrics need a token too.
  const site = await startSite({ names: ["etcd.ops.example"] });
  async function roleFor(route: string): Promise<string> {
    const [method, path = ""] = route.replace("ID", "prod").split(" ");
    const body = method === "POST" ? { token: site.viewer } : undefined;
    if ((await site.ask(path, { body })).status !== 401) return "none";
    return (await site.ask(path, { body, token: site.viewer })).status === 403 ? "operator" : "viewer";
  }
  expect(await Promise.all(listed.map(async ({ route }) => ({ route, role: await roleFor(route) })))).toEqual(listed);
});
