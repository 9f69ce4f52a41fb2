/** A program needs more than the simulation allows. It fails alone, and can't catch this error itself. */
export class OverLimit extends Error {
  constructor(most: number, unit: string) {
    super(`the program exceeds the simulation's limit of ${most.toLocaleString('en-US')} ${unit}`);
  }
}

export function checkLimit(count: number, most: number, unit: string): void {
  if (count > most) throw new OverLimit(most, unit);
}
