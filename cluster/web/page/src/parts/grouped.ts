/** The rows of each key, in the order of their first rows. */
export function grouped<T>(rows: T[], keyOf: (row: T) => unknown): T[][] {
  const found = new Map<unknown, T[]>();
  for (const row of rows) found.set(keyOf(row), [...(found.get(keyOf(row)) ?? []), row]);
  return [...found.values()];
}
