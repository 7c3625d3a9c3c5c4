/** One short life of `npm run test:cases -- team-lives`. */
import { expect, test } from "vitest";
import { passing } from "../cases/fixed-cases.ts";
import { teamLives } from "../cases/kinds/lives.ts";

const pass = passing(teamLives);

test("a person is revoked while a host is off, every machine knows it, and the runner and the backup host go on", async () => {
  const { acts } = await pass("gate");
  expect(acts).toEqual(
    expect.arrayContaining(["laptop: state export --for ci (0)", "ci: up (0)", "backup: backup (0)"]),
  );
}, 600_000);
