/** Compares the answers of `certs` and `log --hosts` with what has happened. Each function returns complaints. Pure. */

/** What the members do with one certificate. The lists have their addresses. */
export interface Enforcement {
  readonly holder: string;
  readonly serial: string;
  /** `tried`: a command has named it, and may or may not have stored the revocation. */
  readonly revocation: "none" | "tried" | "stored";
  readonly accepting: readonly string[];
  readonly refusing: readonly string[];
  /** They accept it, and have refused it before. */
  readonly relapsed: readonly string[];
  /** They are off, and were never seen to refuse it. */
  readonly away: readonly string[];
  /** Every member refuses it. */
  readonly isEverywhere: boolean;
}

export interface Row {
  readonly serial: string;
  readonly revoked?: { readonly at?: string; readonly reason?: string; readonly pending?: boolean };
}

export interface AccessEntry {
  readonly at?: string;
  readonly action: string;
  readonly name: string;
  readonly operator?: string;
  readonly machine?: string;
}

export interface AccessEvent {
  readonly action: "issued" | "revoked" | "exported";
  readonly name: string;
  /** The hostnames of those that may have done it. */
  readonly machines: readonly string[];
}

export const plainSerial = (serial: string): string => serial.replaceAll(":", "").toLowerCase().replace(/^0+/, "");

export const rowsOf = (rows: readonly Row[], serial: string): Row[] =>
  rows.filter((row) => plainSerial(row.serial) === serial);

function untruthOf({ revoked }: Row, seen: Enforcement): string | undefined {
  const { revocation, accepting, refusing, away, isEverywhere } = seen;
  if (revoked === undefined) {
    if (refusing.length > 0) return "as valid, while members refuse it";
    return revocation === "stored" ? "as valid, after its revocation" : undefined;
  }
  if (revocation === "none") return "as revoked, which nobody has asked for";
  if (!revoked.at || !revoked.reason) return "as revoked, without a time or a reason";
  if (revoked.pending === true) return isEverywhere ? "as pending, while every member refuses it" : undefined;
  if (accepting.length > 0) return "as revoked and not pending, while members accept it";
  return away.length > 0 ? "as revoked and not pending, while a host that lacks the revocation is off" : undefined;
}

export function untrueRows(rows: readonly Row[], seen: Enforcement): string[] {
  const own = rowsOf(rows, seen.serial);
  if (own.length === 0) return [`does not list the certificate ${seen.serial.slice(0, 6)} of ${seen.holder}`];
  return own.flatMap((row) => untruthOf(row, seen) ?? []).map((text) => `lists ${seen.holder} ${text}`);
}

export function undoneRevocation({ holder, relapsed }: Enforcement): string[] {
  return relapsed.map((address) => `${address} accepts the revoked certificate of ${holder} again`);
}

/** Each event needs an entry of its own. */
export function unloggedEvents(entries: readonly AccessEntry[], events: readonly AccessEvent[]): string[] {
  const left = entries.filter(({ at, operator }) => !Number.isNaN(Date.parse(at ?? "")) && Boolean(operator));
  return events.flatMap(({ action, name, machines }) => {
    const index = left.findIndex(
      (entry) => entry.action === action && entry.name === name && machines.includes(entry.machine ?? ""),
    );
    if (index < 0) return [`lacks that ${name} was ${action} on ${machines.join(" or ")}`];
    left.splice(index, 1);
    return [];
  });
}
