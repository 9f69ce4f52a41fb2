import type { Nanoseconds } from '../api';
import { attempt } from '../api/errors';

const units: Readonly<Record<string, number>> = {
  ns: 1,
  us: 1e3,
  µs: 1e3,
  μs: 1e3,
  ms: 1e6,
  s: 1e9,
  m: 60e9,
  h: 3600e9,
};

/** Parses a Go duration (`1m30s`, `500ms`, `0`). Throws Go's error messages. */
export function parseDuration(text: string): Nanoseconds {
  const quotedText = JSON.stringify(text);
  const invalid = () => new Error(`time: invalid duration ${quotedText}`);
  let rest = text.replace(/^[-+]/, '');
  if (rest === '0') return 0;
  if (rest === '') throw invalid();
  let total = 0;
  while (rest !== '') {
    const [, amount, unit] = /^(\d+\.?\d*|\.\d+)([^\d.]*)/.exec(rest) ?? [];
    if (amount === undefined) throw invalid();
    if (unit === '') throw new Error(`time: missing unit in duration ${quotedText}`);
    const size = units[unit!];
    if (size === undefined) throw new Error(`time: unknown unit ${JSON.stringify(unit)} in duration ${quotedText}`);
    total += Number(amount) * size;
    rest = rest.slice(amount.length + unit!.length);
  }
  if (total >= 2 ** 63) throw invalid();
  return Math.trunc(text.startsWith('-') ? -total : total);
}

/** Parses a Go duration, or returns undefined if it is invalid. */
export function tryParseDuration(text: string): Nanoseconds | undefined {
  return attempt(() => parseDuration(text));
}

/** Formats a duration as Go does: `1m30s`, `500ms`, `0s`. */
export function formatDuration(duration: Nanoseconds): string {
  if (duration === 0) return '0s';
  const sign = duration < 0 ? '-' : '';
  let rest = Math.abs(duration);
  if (rest < 1e3) return `${sign}${rest}ns`;
  if (rest < 1e6) return `${sign}${rest / 1e3}µs`;
  if (rest < 1e9) return `${sign}${rest / 1e6}ms`;
  const hours = Math.floor(rest / 3600e9);
  rest -= hours * 3600e9;
  const minutes = Math.floor(rest / 60e9);
  rest -= minutes * 60e9;
  return `${sign}${hours ? `${hours}h` : ''}${hours || minutes ? `${minutes}m` : ''}${rest / 1e9}s`;
}

/** Formats a duration as `docker ps` does: `5 seconds`, `About a minute`, `3 weeks`. */
export function humanDuration(duration: Nanoseconds): string {
  const seconds = Math.floor(duration / 1e9);
  if (seconds < 1) return 'Less than a second';
  if (seconds === 1) return '1 second';
  if (seconds < 60) return `${seconds} seconds`;
  const minutes = Math.floor(duration / 60e9);
  if (minutes === 1) return 'About a minute';
  if (minutes < 60) return `${minutes} minutes`;
  const hours = Math.floor(duration / 3600e9 + 0.5);
  if (hours === 1) return 'About an hour';
  if (hours < 48) return `${hours} hours`;
  if (hours < 24 * 7 * 2) return `${Math.floor(hours / 24)} days`;
  if (hours < 24 * 30 * 2) return `${Math.floor(hours / 24 / 7)} weeks`;
  if (hours < 24 * 365 * 2) return `${Math.floor(hours / 24 / 30)} months`;
  // Docker computes years from unrounded hours.
  return `${Math.floor(duration / 3600e9 / 24 / 365)} years`;
}
