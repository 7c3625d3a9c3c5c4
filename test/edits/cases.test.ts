import { expect, test } from "vitest";
import { caseNamed, drawnCase, localEdits, singles } from "./cases.ts";
import { fieldsSetBy, isBelow, notEdited, schemaFields } from "./fields.ts";
import { hostEdits } from "./host-edits.ts";

const edited = [...localEdits, ...hostEdits].flatMap(fieldsSetBy);

test("each field of the schema has an edit, or a reason why not", () => {
  const forgotten = schemaFields
    .filter((field) => !edited.some((one) => isBelow(one, field)))
    .filter((field) => !Object.keys(notEdited).some((parent) => isBelow(field, parent)));
  expect(forgotten).toEqual([]);
});

test.for(Object.keys(notEdited))("the reason for %s is about fields that exist and have no edit", (parent) => {
  expect(schemaFields.filter((field) => isBelow(field, parent))).not.toEqual([]);
  expect(edited.filter((field) => isBelow(field, parent))).toEqual([]);
});

test("the ID of a case is enough to run it again", () => {
  const cases = [...singles, ...Array.from({ length: 100 }, (_, seed) => drawnCase(seed))];
  expect(cases.map(({ id }) => caseNamed(id))).toEqual(cases);
});
