/** A number of bytes in the largest unit of which it has one; above 1,023. */
function scaled(bytes: number): readonly [value: number, unit: string] {
  const power = Math.min(5, Math.floor(Math.log2(bytes) / 10));
  return [bytes / 1_024 ** power, 'KMGTP'[power - 1]!];
}

/** `1.9M` as BusyBox shows a number of bytes; what is below 1,024 is shown as it is. */
export function humanSize(bytes: number): string {
  if (bytes < 1_024) return String(bytes);
  const [value, unit] = scaled(bytes);
  return `${value.toFixed(1)}${unit}`;
}

/** `1.9M`, `20M` as GNU's programs show a number of bytes: rounded up. */
export function gnuSize(bytes: number): string {
  if (bytes < 1_024) return String(bytes);
  const [value, unit] = scaled(bytes);
  const tenths = Math.ceil(value * 10) / 10;
  return `${tenths < 10 ? tenths.toFixed(1) : Math.ceil(value)}${unit}`;
}

/** Blocks of 1,024 bytes that a file takes: whole blocks of the disk. */
export function kilobytes(size: number): number {
  return Math.ceil(size / 4_096) * 4;
}

/** The bytes of `10`, `4K`, `4KiB`, `4KB` (4,000) or `M`; undefined for any other text. */
export function sizeOf(text: string): number | undefined {
  const [all, digits, unit, base] = /^(\d+(?:\.\d+)?)?(?:([KMGT])(iB|B)?)?$/i.exec(text) ?? [];
  if (!all) return undefined;
  const power = unit ? 'KMGT'.indexOf(unit.toUpperCase()) + 1 : 0;
  return Math.floor(Number(digits ?? 1) * (base?.length === 1 ? 1_000 : 1_024) ** power);
}
