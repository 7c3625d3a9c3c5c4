/** Cards, tables and lists of values. undefined is shown as "unknown", never as nothing. */
import type { ComponentChildren } from "preact";
import { date, relative } from "../format.js";
import { t, type Word } from "../words.js";

export const Unknown = () => <span class="dim">{t("unknown")}</span>;

/** @param of replaces {0} in the title */
export const Card = ({ title, of = "", children }: { title: Word; of?: string; children: ComponentChildren }) => (
  <section class="card">
    <h2>{t(title, of)}</h2>
    {children}
  </section>
);

const entriesOf = <T,>(byWord: Partial<Record<Word, T>>) => Object.entries(byWord) as [Word, T][];

export const Facts = ({ of, look }: { of: Partial<Record<Word, ComponentChildren>>; look?: string }) => (
  <dl class={look}>
    {entriesOf(of).map(([name, value]) => (
      <>
        <dt>{t(name)}</dt>
        <dd>{value ?? <Unknown />}</dd>
      </>
    ))}
  </dl>
);

interface TableProps<T> {
  readonly rows: readonly T[] | undefined;
  readonly columns: Partial<Record<Word, (row: T) => ComponentChildren>>;
}

export function Table<T>({ rows, columns }: TableProps<T>) {
  if (rows === undefined) return <Unknown />;
  if (rows.length === 0) return <p class="dim">{t("none")}</p>;
  const cells = (row: T) =>
    entriesOf(columns).map(([name, cell]) => (
      <td data-label={t(name)}>
        <span>{cell(row) ?? <Unknown />}</span>
      </td>
    ));
  return (
    <table>
      <thead>
        <tr>
          {entriesOf(columns).map(([name]) => (
            <th scope="col">{t(name)}</th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map((row) => (
          <tr>{cells(row)}</tr>
        ))}
      </tbody>
    </table>
  );
}

export const when = (at: number | undefined) =>
  at === undefined ? undefined : <time title={date(at)}>{relative(at)}</time>;

/** A message of the server, with `commands` set as code. */
export const Message = ({ text }: { text: string }) => (
  <span lang="en">{text.split("`").map((part, index) => (index % 2 === 1 ? <code>{part}</code> : part))}</span>
);
