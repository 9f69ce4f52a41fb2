// A mystery is a lesson whose name has its number, such as `mystery-4711`.

/** The name that stands for a mystery whose number is still to be chosen. */
export const anyMystery = 'mystery';

const numberedName = /^mystery-(\d{1,9})$/;

export const mysteryName = (number: number | string): string => `mystery-${number}`;

export function mysteryNumberIn(name: string): number | undefined {
  const digits = numberedName.exec(name)?.[1];
  return digits === undefined ? undefined : Number(digits);
}

/** Returns a number that is short enough to tell a class. */
export const drawMysteryNumber = (): number => 1 + Math.floor(Math.random() * 9_999);
