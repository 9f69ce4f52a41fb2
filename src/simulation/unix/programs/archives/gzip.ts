import { Gunzip, Gzip, gzipSync, ZipPassThrough } from 'fflate';
import { assumedText } from '../../../../api';
import { LazyBytes, longestArchive } from '../../../../formats/lazy-bytes';
import { bytesOf, contentOf } from '../../../../formats/octets';
import { whyUnread, writeLike } from '../../files';
import { normalizePath } from '../../files/file-system';
import { isOfPackage } from '../../gnu';
import { moreInput, readAll } from '../../input';
import { readOptions, usage } from '../../options';
import type { Input, Process, Program } from '../../process';
import { textInput } from '../../process';
import type { Run } from '../../run-command';

/**
 * Returns true for the placeholder that stands for a simulated download with unknown content. It counts as an empty
 * archive.
 */
export const isPlaceholderDownload = (bytes: Uint8Array): boolean =>
  bytes.length <= assumedText.length + 1 && contentOf(bytes).trimEnd() === assumedText;

export const isCompressed = (bytes: Uint8Array): boolean => bytes[0] === 0x1f && bytes[1] === 0x8b;

/** Compresses with gzip and no timestamp, so that the same content always produces the same bytes. */
export const compressed = (bytes: Uint8Array): Uint8Array => gzipSync(bytes, { mtime: 0 });

/** The number of bytes to compress at a time. One slice takes a few milliseconds. */
const slice = 65_536;

/**
 * Compresses an input as it arrives. This is needed on the user's machine, where a real image's archive is too large
 * for memory.
 */
function* packing({ turn }: Process, input: Input, write: (text: string) => void): Run<void> {
  const stream = new Gzip({ mtime: 0 }, (part) => write(contentOf(part)));
  for (;;) {
    const { ended } = input;
    const bytes = bytesOf(input.take());
    for (let at = 0; at < bytes.length; at += slice) {
      // Yield only after the input has ended: otherwise a writer that is still running would fill the pipe meanwhile.
      if (at > 0 && ended && turn) yield turn();
      stream.push(bytes.subarray(at, at + slice));
    }
    if (ended) return stream.push(new Uint8Array(), true);
    yield moreInput(input);
  }
}

/** The number of compressed bytes to decompress at a time. They expand by a factor of at most 1,000. */
const piece = 16_384;

/**
 * Decompresses all members of a gzip file and verifies their checksums. Throws BusyBox's error message if the file is
 * damaged or isn't gzip.
 */
export function decompressed(bytes: Uint8Array): Uint8Array {
  if (isPlaceholderDownload(bytes)) return new Uint8Array();
  if (!isCompressed(bytes)) throw new Error('invalid magic');
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  const parts: Uint8Array[] = [];
  let [size, sum, isWhole] = [0, checksum(), true];
  /** Returns true if the 8 bytes before `end` hold the checksum and length of the current gzip member. */
  const endsAt = (end: number): boolean =>
    end >= 8 &&
    end <= bytes.length &&
    view.getInt32(end - 8, true) === sum.crc &&
    view.getUint32(end - 4, true) === sum.size;
  const stream = new Gunzip((part) => {
    parts.push(part);
    sum.push(part);
    size += part.length;
  });
  stream.onmember = (start) => {
    sum.push(new Uint8Array(), true);
    isWhole &&= endsAt(start);
    sum = checksum();
  };
  let why = 'crc error';
  try {
    for (let at = 0; at < bytes.length && size <= longestArchive; at += piece)
      stream.push(bytes.subarray(at, at + piece), at + piece >= bytes.length);
  } catch {
    why = 'corrupted data';
  }
  if (size > longestArchive) throw new Error('File too large');
  sum.push(new Uint8Array(), true);
  // Find the real end of the data: BSD's tar pads the file with zeros, and the gzip trailer itself may end with up to
  // nine zero bytes.
  const last = bytes.findLastIndex((byte) => byte !== 0) + 1;
  if (!isWhole || !Array.from({ length: 10 }, (_, more) => last + more).some(endsAt)) throw new Error(why);
  return LazyBytes.joined(parts).all();
}

/** Creates a CRC-32 calculator from a zip entry, because the library computes CRC-32 only for those. */
const checksum = (): ZipPassThrough => Object.assign(new ZipPassThrough(''), { ondata() {} });

/** Returns a compressed file's name after decompression, or undefined if it has no gzip suffix. */
function plainName(name: string, suffix: string): string | undefined {
  if (/\.t[ag]z$/.test(name)) return name.replace(/[ag]z$/, 'ar');
  const ending = [suffix, '.gz'].find((one) => name.endsWith(one) && name !== one);
  return ending && name.slice(0, -ending.length);
}

/** Formats the percentage that compression saves, not counting gzip's 18 bytes of header and trailer. */
const ratio = (packed: number, plain: number): string =>
  `${(plain === 0 ? 0 : (100 * (plain - packed + 18)) / plain).toFixed(1).padStart(5)}%`;

/** Formats one line of `gzip -l`. */
const listed = (packed: number, plain: number, name: string): string =>
  `${String(packed).padStart(19)} ${String(plain).padStart(19)} ${ratio(packed, plain)} ${name}\n`;

/** Expands a folder's name into the names of all files below it, for `gzip -r`. Doesn't follow symbolic links. */
function filesBelow(process: Process, name: string): string[] {
  const path = normalizePath(name, process.cwd);
  if (name === '' || name === '-' || process.fs.stat(path, !name.endsWith('/'))?.kind !== 'folder') return [name];
  return process.fs.list(path).flatMap((inside) => filesBelow(process, `${name.replace(/\/$/, '')}/${inside}`));
}

/** `gzip`, `gunzip` and `zcat` compress and decompress files. */
export const gzip: Program = function* (process): Run {
  const command = process.argv[0]!.slice(process.argv[0]!.lastIndexOf('/') + 1);
  const gnu = isOfPackage(process, 'gzip');
  const options = readOptions(process.argv.slice(1), {
    flags: `cfkdtnqv123456789${gnu ? 'lr' : ''}`,
    values: gnu ? 'S' : '',
    long: {
      stdout: 'c',
      force: 'f',
      keep: 'k',
      decompress: 'd',
      test: 't',
      best: '9',
      fast: '1',
      ...(gnu && { list: 'l', recursive: 'r', suffix: 'S', rsyncable: 'n' }),
    },
  });
  if (options.wrong !== undefined)
    return usage(process, `${command} [-cfk${command === 'gzip' ? 'd' : ''}t] [FILE]...`, options.wrong);
  const unpacks = command !== 'gzip' || options.has('d') || options.has('t') || options.has('l');
  const shown = command === 'zcat' || options.has('c') || options.has('l');
  const { fs, cwd } = process;
  let status = 0;
  const total = { packed: 0, plain: 0 };
  const suffix = options.value('S') ?? '.gz';
  if (!/^[^/]+$/.test(suffix)) return usage(process, command, `invalid suffix '${suffix}'`);
  const say = (text: string): void => process.stderr(`${gnu ? 'gzip' : command}: ${text}\n`);
  const fail = (why: string): void => {
    say(why);
    status = 1;
  };
  const warn = (why: string): void => {
    if (!options.has('q')) say(why);
    status ||= 2;
  };
  const names = options.has('r') ? options.operands.flatMap((name) => filesBelow(process, name)) : options.operands;
  for (const given of options.operands.length > 0 ? names : ['-']) {
    const lacksSuffix =
      gnu && unpacks && given !== '-' && !plainName(given, suffix) && !fs.exists(normalizePath(given, cwd));
    const name = lacksSuffix ? given + suffix : given;
    const path = normalizePath(name, cwd);
    const streams = !unpacks && process.turn !== undefined;
    if (streams && name === '-') {
      yield* packing(process, process.stdin, process.stdout);
      continue;
    }
    const plain = plainName(name, suffix);
    const target = unpacks ? plain : name + suffix;
    const replaces = name !== '-' && !shown && !options.has('t');
    const isCareful = replaces && !options.has('f');
    const isQuiet = options.has('q') || (options.has('r') && !options.has('v'));
    // Recursive decompression skips files without a gzip suffix.
    if (unpacks && options.has('r') && name !== '-' && plain === undefined && (isQuiet || !replaces)) continue;
    const content = name === '-' ? yield* readAll(process) : fs.read(path);
    if (gnu && isCareful && fs.readLink(path) !== undefined) fail(`${name}: Too many levels of symbolic links`);
    else if (gnu && content === undefined && fs.isFolder(path)) warn(`${name} is a directory -- ignored`);
    else if (gnu && replaces && fs.stat(path)?.kind === 'pipe')
      warn(`${name} is not a directory or a regular file - ignored`);
    else if (content === undefined) fail(`${name}: ${whyUnread(fs, path)}`);
    else if (replaces && target === undefined) {
      if (!gnu) fail(`${name}: unknown suffix - ignored`);
      else if (!isQuiet) warn(`${name}: unknown suffix -- ignored`);
    } else if (gnu && isCareful && !unpacks && plain !== undefined) {
      if (!isQuiet)
        say(`${name} already has ${name.endsWith(suffix) ? suffix : /\.\w+$/.exec(name)![0]} suffix -- unchanged`);
    } else if (isCareful && fs.exists(normalizePath(target!, cwd))) {
      say(gnu ? `${target} already exists;\tnot overwritten` : `can't open '${target}': File exists`);
      status = gnu ? status || 2 : 1;
    } else {
      const put = (result: string): void => {
        if (!replaces) process.stdout(result);
        else {
          writeLike(fs, normalizePath(target!, cwd), result, path);
          if (!options.has('k')) fs.remove(path);
        }
        if (!gnu || !options.has('v') || name === '-') return;
        const [packed, whole] = (unpacks ? [content, result] : [result, content]).map((one) => bytesOf(one).length);
        const outcome = `${options.has('k') ? 'created' : 'replaced with'} ${replaces ? target : 'stdout'}`;
        process.stderr(`${name}:\t${ratio(packed!, whole!)} -- ${outcome}\n`);
      };
      try {
        if (streams) {
          const parts: string[] = [];
          yield* packing(process, textInput(content), (part) => parts.push(part));
          put(parts.join(''));
          continue;
        }
        const bytes = bytesOf(content);
        const passes = gnu && options.has('f') && (shown || name === '-') && !isCompressed(bytes);
        const made = !unpacks ? compressed(bytes) : passes ? bytes : decompressed(bytes);
        if (options.has('t') && gnu && options.has('v')) process.stderr(`${name === '-' ? '' : `${name}:\t`} OK\n`);
        if (options.has('t')) continue;
        if (options.has('l')) {
          if (total.packed === 0) process.stdout('         compressed        uncompressed  ratio uncompressed_name\n');
          process.stdout(listed(bytes.length, made.length, name === '-' ? 'stdout' : (target ?? name)));
          total.packed += bytes.length;
          total.plain += made.length;
        } else put(contentOf(made));
      } catch (error) {
        fail((error as Error).message);
      }
    }
  }
  if (total.packed > 0 && options.operands.length > 1) process.stdout(listed(total.packed, total.plain, '(totals)'));
  return status;
};
