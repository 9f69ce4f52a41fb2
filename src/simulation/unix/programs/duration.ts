import type { Micros } from '../../runtime';
import { second } from '../../runtime';

const units: Readonly<Record<string, number>> = { s: 1, m: 60, h: 3_600, d: 86_400 };

/** Seconds, or with a unit, as `sleep` and `timeout` take them; undefined when it is no duration. */
export function duration(text: string): Micros | undefined {
  const match = /^(\d+\.?\d*|\.\d+)([smhd]?)$/.exec(text);
  return match ? Number(match[1]) * units[match[2] || 's']! * second : undefined;
}
