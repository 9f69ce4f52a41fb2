import type { Program } from '../../process';
import { readInputBytes } from './digests';

const table = Int32Array.from({ length: 256 }, (_, byte) => {
  let crc = byte << 24;
  for (let bit = 0; bit < 8; bit++) crc = crc & 0x80000000 ? (crc << 1) ^ 0x04c11db7 : crc << 1;
  return crc;
});

const added = (crc: number, byte: number): number => (crc << 8) ^ table[(crc >>> 24) ^ byte]!;

/** `cksum` prints the POSIX CRC and size of files. */
export const cksum: Program = function* (process) {
  const files = process.argv.slice(1);
  let status = 0;
  for (const name of files.length > 0 ? files : [undefined]) {
    const bytes = yield* readInputBytes(process, name);
    if (!bytes) {
      status = 1;
      continue;
    }
    let crc = 0;
    for (const piece of bytes.reusedPieces()) for (const byte of piece) crc = added(crc, byte);
    for (let left = bytes.length; left > 0; left = Math.floor(left / 256)) crc = added(crc, left % 256);
    process.stdout(`${~crc >>> 0} ${bytes.length}${name === undefined ? '' : ` ${name}`}\n`);
  }
  return status;
};
