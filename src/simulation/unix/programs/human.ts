/** Scales a size of at least 1,024 bytes to the largest unit in which it is at least 1. */
function scaled(bytes: number): readonly [value: number, unit: string] {
  const power = Math.min(5, Math.floor(Math.log2(bytes) / 10));
  return [bytes / 1_024 ** power, 'KMGTP'[power - 1]!];
}

/** Formats a size as BusyBox does, such as `1.9M`. A size below 1,024 is printed without a unit. */
export function humanSize(bytes: number): string {
  if (bytes < 1_024) return String(bytes);
  const [value, unit] = scaled(bytes);
  return `${value.toFixed(1)}${unit}`;
}

/** Formats a size as GNU tools do, rounded up: `1.9M` or `20M`. */
export function gnuSize(bytes: number): string {
  if (bytes < 1_024) return String(bytes);
  const [value, unit] = scaled(bytes);
  const tenths = Math.ceil(value * 10) / 10;
  return `${tenths < 10 ? tenths.toFixed(1) : Math.ceil(value)}${unit}`;
}

/** Returns a file's disk usage in KiB, rounded up to whole 4 KiB blocks. */
export function kilobytes(size: number): number {
  return Math.ceil(size / 4_096) * 4;
}

/** Parses a size such as `10`, `4K`, `4KiB`, `4KB` (4,000) or `M` into bytes. Returns undefined for any other text. */
export function parseSizeArgument(text: string): number | undefined {
  const [all, digits, unit, base] = /^(\d+(?:\.\d+)?)?(?:([KMGT])(iB|B)?)?$/i.exec(text) ?? [];
  if (!all) return undefined;
  const power = unit ? 'KMGT'.indexOf(unit.toUpperCase()) + 1 : 0;
  return Math.floor(Number(digits ?? 1) * (base?.length === 1 ? 1_000 : 1_024) ** power);
}
