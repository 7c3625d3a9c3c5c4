/** A number with its noun, for messages: "1 key", "2 keys". */
export const count = (amount: number | bigint, noun: string, plural = `${noun}s`): string =>
  `${amount} ${Number(amount) === 1 ? noun : plural}`;
