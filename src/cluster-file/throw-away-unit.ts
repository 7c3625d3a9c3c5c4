/** The units in which quorate runs an etcd for a short time. One can outlive a run that is killed, and is no member. */

export const throwAwayUnit = (purpose: "trial" | "join", name: string | number): string => `quorate-${purpose}-${name}`;

export const isThrowAwayUnit = (unit: string | undefined): boolean => /^quorate-(?:trial|join)-/.test(unit ?? "");
