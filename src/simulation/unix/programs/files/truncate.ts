import { LazyBytes } from '../../../../formats/lazy-bytes';
import { bytesOf } from '../../../../formats/octets';
import { whyUnread } from '../../files';
import { readOptions, usage } from '../../options';
import type { Program } from '../../process';
import { parseSizeArgument } from '../human';
import { maxZeroFileSize } from './mount';
import { forEachFileOperand } from './on-files';

export const truncate: Program = (process) => {
  const options = readOptions(process.argv.slice(1), { flags: 'c', values: 's', long: { size: 's' } });
  const [, sign = '', digits, unit = ''] = /^([-+]?)(\d+)([kKmMgG]?)$/.exec(options.value('s') ?? '') ?? [];
  if (digits === undefined || options.operands.length === 0)
    return usage(process, 'truncate [-c] -s SIZE FILE...', options.wrong);
  const given = Number(digits) * 1_024 ** ' kmg'.indexOf(unit.toLowerCase() || ' ');
  return forEachFileOperand(process, options.operands, (path) => {
    const content = given === 0 && sign === '' && process.fs.stat(path)?.kind === 'file' ? '' : process.fs.read(path);
    if (content === undefined && options.has('c')) return;
    const old = LazyBytes.of(bytesOf(content ?? ''));
    // `-s -2` shrinks the file by two bytes, and `-s +2` extends it by two.
    const bytes = sign === '' ? given : Math.max(0, old.length + Number(`${sign}${given}`));
    if (bytes > maxZeroFileSize(process)) throw new Error('No space left on device');
    const kept = Math.min(old.length, bytes);
    process.fs.write(path, LazyBytes.joined([old.part(0, kept), LazyBytes.zeros(bytes - kept)]));
  });
};

/** The largest size to which `fallocate` extends a real file. A swap file would otherwise fill the user's disk. */
const largestReal = 32 * 1_024 ** 2;

/** `fallocate -l SIZE FILE` extends a file with zeros. */
export const fallocate: Program = (process) => {
  const { fs } = process;
  const long = { length: 'l', offset: 'o', 'keep-size': 'n' };
  const options = readOptions(process.argv.slice(1), { flags: 'nvx', values: 'lo', long });
  const [length, offset = 0] = [options.value('l'), options.value('o')].map((text) => parseSizeArgument(text ?? ''));
  if (!length || options.operands.length !== 1)
    return usage(
      process,
      'fallocate -l SIZE FILE',
      options.wrong ?? (length ? undefined : 'invalid length value specified'),
    );
  return forEachFileOperand(process, options.operands, (path) => {
    if (!fs.exists(path)) fs.write(path, '');
    const size = offset + length;
    const most = fs.elsewhere?.exists(path) ? largestReal : maxZeroFileSize(process);
    if (options.has('n') || size > most || size <= (fs.stat(path)?.size ?? 0)) return;
    const content = fs.read(path);
    if (content === undefined) throw new Error(whyUnread(fs, path));
    const old = LazyBytes.of(bytesOf(content));
    fs.write(path, LazyBytes.joined([old, LazyBytes.zeros(size - old.length)]));
  });
};
