/** Thrown when a program exceeds a limit of the simulation. Only that program fails, and it can't catch the error. */
export class OverLimit extends Error {
  constructor(most: number, unit: string) {
    super(`the program exceeds the simulation's limit of ${most.toLocaleString('en-US')} ${unit}`);
  }
}

export function checkLimit(count: number, most: number, unit: string): void {
  if (count > most) throw new OverLimit(most, unit);
}
