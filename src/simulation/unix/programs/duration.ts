import type { Micros } from '../../runtime';
import { second } from '../../runtime';

const units: Readonly<Record<string, number>> = { s: 1, m: 60, h: 3_600, d: 86_400 };

/**
 * Parses a duration as `sleep` and `timeout` do: seconds, or a number with s, m, h or d. Returns undefined if it is
 * invalid.
 */
export function parseSleepDuration(text: string): Micros | undefined {
  const match = /^(\d+\.?\d*|\.\d+)([smhd]?)$/.exec(text);
  return match ? Number(match[1]) * units[match[2] || 's']! * second : undefined;
}
