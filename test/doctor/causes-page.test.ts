/** `npx vitest run --project unit test/doctor/causes-page.test.ts -u` generates docs/reference/causes.md. */
import { expect, it } from "vitest";
import { everyJudge, judgesBySymptom } from "../../src/engine/diagnosis/judges/every-judge.ts";
import type { Judge } from "../../src/engine/diagnosis/finding.ts";

const preface = `# Causes

The causes that [\`quorate doctor\`](../doctor.md) names, by the text that etcd or its clients print. Search
this page for a part of your error. One text often has several causes, and doctor tells them apart. The ID is the field
\`id\` of its JSON.
`;

const cell = (text: string): string => text.replaceAll("|", String.raw`\|`);
const code = (text: string): string => (text.includes("`") ? `\`\` ${text} \`\`` : `\`${text}\``);

const rowOf = ({ id, texts, cause, remedy }: Judge): string =>
  `| ${[texts.map(code).join(", "), `\`${id}\`: ${cause}`, remedy].map(cell).join(" | ")} |`;

const sectionOf = ([heading, judges]: [string, readonly Judge[]]): string =>
  `\n## ${heading}\n\n| text | cause | remedy |\n|---|---|---|\n${judges.map(rowOf).join("\n")}\n`;

it("docs/reference/causes.md is up to date with the judges", async () => {
  const sections = Object.entries(judgesBySymptom).map(sectionOf);
  await expect(preface + sections.join("")).toMatchFileSnapshot("../../docs/reference/causes.md");
});

it("no two judges have the same ID", () => {
  const ids = everyJudge.map(({ id }) => id);
  expect(ids.filter((id, index) => ids.indexOf(id) !== index)).toEqual([]);
});
