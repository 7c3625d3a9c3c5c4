/** A clock that runs from another time. `node --import shifted-date.ts` sets it, by the variable SHIFT_SECONDS. */
const RealDate = Date;

export function shiftedDate(seconds: number): DateConstructor {
  const now = (): number => RealDate.now() + seconds * 1000;
  return new Proxy(RealDate, {
    construct: (target, args, type) => Reflect.construct(target, args.length === 0 ? [now()] : args, type),
    get: (target, name) => (name === "now" ? now : Reflect.get(target, name)),
  });
}

/** The text of an `sh` whose `date` is shifted too. A host's shell sets its own PATH, so this is a function. */
export const shiftedShell = (seconds: number): string => `#!/bin/sh
[ "$#" = 2 ] && [ "$1" = -c ] || exec /bin/sh "$@"
exec /bin/sh -c 'date() { case $1 in +*) command date --date="${seconds} seconds" "$@" ;; *) command date "$@" ;; esac; }; '"$2"
`;

const shift = process.env["SHIFT_SECONDS"];
if (shift !== undefined) globalThis.Date = shiftedDate(Number(shift));
