import type { Random } from '../../runtime';

const base32 = 'ABCDEFGHIJKLMNOPQRSTUVWXYZ234567';

/** Generates an engine ID in the format of 20.10: twelve groups of four base-32 digits. */
export function groupedEngineId(random: Random): string {
  const digit = () => base32[random.integer(0, 31)];
  return Array.from({ length: 12 }, () => `${digit()}${digit()}${digit()}${digit()}`).join(':');
}

/** Generates an engine ID in the format of engines after 20.10: a UUID. */
export function uuidEngineId(random: Random): string {
  const hex = random.hexId(32);
  const variant = '89ab'[random.integer(0, 3)];
  return [
    hex.slice(0, 8),
    hex.slice(8, 12),
    `4${hex.slice(13, 16)}`,
    `${variant}${hex.slice(17, 20)}`,
    hex.slice(20, 32),
  ].join('-');
}
