/** Cards, tables and lists of values. undefined is shown as "unknown", never as nothing. */
import type { ComponentChildren } from "preact";
import { date, relative } from "../format.ts";
import { t, type Word } from "../words.ts";

export const Unknown = () => <span class="dim">{t("unknown")}</span>;

interface CardProps {
  readonly title: Word;
  /** Replaces {0} in the title. */
  readonly of?: string;
  readonly look?: string;
  readonly children: ComponentChildren;
}

export const Card = ({ title, of = "", look = "", children }: CardProps) => (
  <section class={`card ${look}`}>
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
  /** The columns that a phone leaves out. */
  readonly minor?: readonly Word[];
}

export function Table<T>({ rows, columns, minor = [] }: TableProps<T>) {
  if (rows === undefined) return <Unknown />;
  if (rows.length === 0) return <p class="dim">{t("none")}</p>;
  const lookOf = (name: Word): string | undefined => (minor.includes(name) ? "minor" : undefined);
  const cells = (row: T) =>
    entriesOf(columns).map(([name, cell]) => (
      <td class={lookOf(name)} data-label={t(name)}>
        <span>{cell(row) ?? <Unknown />}</span>
      </td>
    ));
  return (
    <table>
      <thead>
        <tr>
          {entriesOf(columns).map(([name]) => (
            <th scope="col" class={lookOf(name)}>
              {t(name)}
            </th>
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

export const Bar = ({ part, whole }: { part: number; whole: number }) => (
  <svg class="bar" aria-hidden="true">
    <rect width={`${(100 * part) / (whole || 1)}%`} height="100%" />
  </svg>
);

export const when = (at: number | undefined, style?: Intl.RelativeTimeFormatStyle) =>
  at === undefined ? undefined : <time title={date(at)}>{relative(at, style)}</time>;

/** A message of the server, with `commands` set as code. */
export const Message = ({ text }: { text: string }) => (
  <span lang="en">{text.split(/`([^`]+)`/).map((part, index) => (index % 2 === 1 ? <code>{part}</code> : part))}</span>
);

export const paragraph = (text: string) => (
  <p>
    <Message text={text} />
  </p>
);
