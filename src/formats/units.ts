import { formatG } from './go-numbers';

const names = ['B', 'kB', 'MB', 'GB', 'TB', 'PB', 'EB', 'ZB', 'YB'];

/** Formats bytes in powers of 1000: `7.05MB`. */
export function humanSize(bytes: number, precision = 4): string {
  let place = 0;
  let value = bytes;
  while (value >= 1000 && place < names.length - 1) {
    value /= 1000;
    place++;
  }
  return formatG(value, precision) + names[place];
}
