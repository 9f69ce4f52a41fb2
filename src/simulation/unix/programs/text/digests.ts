import { md5, sha1 } from '@noble/hashes/legacy.js';
import { sha256, sha512 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import { assumedText } from '../../../../api';
import { LazyBytes } from '../../../../formats/lazy-bytes';
import { bytesOf } from '../../../../formats/octets';
import { whyUnread } from '../../files';
import { normalizePath } from '../../files/file-system';
import { isGnu } from '../../gnu';
import { readAll } from '../../input';
import type { Options } from '../../options';
import { readOptions, usage } from '../../options';
import type { Process, Program } from '../../process';
import type { Run } from '../../run-command';
import { derive } from '../../run-command';

export const hashes = { md5sum: md5, sha1sum: sha1, sha256sum: sha256, sha512sum: sha512 };

/** Returns the bytes of a file or of stdin. Prints an error and returns undefined if the file can't be read. */
export function* readInputBytes(process: Process, name: string | undefined): Run<LazyBytes | undefined> {
  if (name === undefined || name === '-') return LazyBytes.of(bytesOf(yield* readAll(process)));
  const path = normalizePath(name, process.cwd);
  const command = process.argv[0];
  const gnu = isGnu(process);
  if (process.fs.isFolder(path)) {
    process.stderr(
      gnu ? `${command}: ${name}: Is a directory\n` : `${command}: can't read '${name}': Is a directory\n`,
    );
    return undefined;
  }
  const found = process.fs.farBytes?.(path) ?? process.fs.read(path);
  if (found === undefined) {
    const why = whyUnread(process.fs, path);
    process.stderr(gnu ? `${command}: ${name}: ${why}\n` : `${command}: can't open '${name}': ${why}\n`);
    return undefined;
  }
  return LazyBytes.of(typeof found === 'string' ? bytesOf(found) : found);
}

const plural = (count: number, one: string, more: string) => `${count} ${count === 1 ? one : more}`;

type Name = keyof typeof hashes;

const tagOf = (name: Name): string => name.slice(0, -3).toUpperCase();

export function* fileDigestHex(process: Process, name: Name, file: string): Run<string | undefined> {
  const bytes = yield* readInputBytes(process, file);
  return bytes && bytesToHex(bytes.into(hashes[name].create()).digest());
}

/** Verifies files against the digests in a checksum list, for `-c`. */
function* check(process: Process, name: Name, file: string, options: Options): Run {
  const list = yield* readInputBytes(process, file);
  if (!list) return 1;
  const gnu = isGnu(process);
  const digits = `([0-9a-fA-F]{${hashes[name].outputLen * 2}})`;
  const [plain, tagged] = [
    new RegExp(`^\\\\?${digits} [ *]?(.+)$`),
    new RegExp(`^${tagOf(name)} ?\\((.+)\\) ?= ${digits}$`),
  ];
  const lines = new TextDecoder()
    .decode(list.all())
    .split(/\r?\n/)
    .filter((line) => /^[^#]/.test(line));
  const listed = lines.flatMap((line) => {
    const found = plain.exec(gnu ? line.trimStart().replace(tagged, '$2  $1') : line);
    return found ? [found] : [];
  });
  const wanted = listed.filter(
    ([, , path]) => !options.has('I') || process.fs.exists(normalizePath(path!, process.cwd)),
  );
  if (wanted.length === 0 && gnu) {
    const why = listed.length > 0 ? 'no file was verified' : 'no properly formatted checksum lines found';
    process.stderr(`${name}: ${file}: ${why}\n`);
    return 1;
  }
  let [different, unread] = [0, 0];
  for (const [, expected = '', path = ''] of wanted) {
    const sum = yield* fileDigestHex(process, name, path);
    // The placeholder for a download from the internet matches any digest.
    const isGood = sum === expected.toLowerCase() || sum === bytesToHex(hashes[name](utf8ToBytes(`${assumedText}\n`)));
    if (sum === undefined) unread++;
    else if (!isGood) different++;
    const failure = sum === undefined && gnu ? 'FAILED open or read' : 'FAILED';
    if (!options.has('s') && !(isGood && options.has('q'))) process.stdout(`${path}: ${isGood ? 'OK' : failure}\n`);
  }
  const bad = different + unread;
  const warn = (text: string) => !options.has('s') && process.stderr(`${name}: WARNING: ${text}\n`);
  const improper = gnu ? lines.length - listed.length : 0;
  if (improper > 0) warn(`${plural(improper, 'line is', 'lines are')} improperly formatted`);
  if (bad === 0 && wanted.length > 0) return Number(improper > 0 && options.has('S'));
  if (!gnu) warn(`${bad || 1} of ${wanted.length || 1} computed checksums did NOT match`);
  else {
    if (unread > 0) warn(`${plural(unread, 'listed file', 'listed files')} could not be read`);
    if (different > 0) warn(`${plural(different, 'computed checksum', 'computed checksums')} did NOT match`);
  }
  return 1;
}

/** Builds a program such as `md5sum` or `sha256sum`, which prints the digests of files, or verifies them with `-c`. */
const digest = (name: Name): Program =>
  function* (process): Run {
    const options = readOptions(process.argv.slice(1), {
      flags: 'bctwsz',
      long: {
        check: 'c',
        binary: 'b',
        text: 't',
        warn: 'w',
        status: 's',
        quiet: 'q',
        strict: 'S',
        tag: 'T',
        zero: 'z',
        'ignore-missing': 'I',
      },
    });
    if (options.wrong !== undefined) return usage(process, `${name} [-c[sw]] [FILE]...`, options.wrong);
    const mark = isGnu(process) && options.has('b') ? '*' : ' ';
    let status = 0;
    for (const file of options.operands.length > 0 ? options.operands : ['-']) {
      if (options.has('c')) {
        status = (yield* check(process, name, file, options)) || status;
        continue;
      }
      const sum = yield* fileDigestHex(process, name, file);
      if (sum === undefined) status = 1;
      else if (options.has('T')) process.stdout(`${tagOf(name)} (${file}) = ${sum}\n`);
      else process.stdout(`${sum} ${mark}${file}${options.has('z') ? '\0' : '\n'}`);
    }
    return status;
  };

export const digests = {
  md5sum: digest('md5sum'),
  sha1sum: digest('sha1sum'),
  sha256sum: digest('sha256sum'),
  sha512sum: digest('sha512sum'),
  /** `shasum [-a 1|256|512]` prints SHA digests. Scripts for both macOS and Linux use it. */
  shasum: ((process) => {
    const [bits = '1'] = /(?<= -a ?| --algorithm[ =])(?:256|512)\b/.exec(process.argv.join(' ')) ?? [];
    const argv = process.argv.filter(
      (word, at, all) =>
        ![word, all[at - 1]].some((one) => /^(?:-a|--algorithm)$/.test(one ?? '')) &&
        !/^(?:-a\d|--algorithm=)/.test(word),
    );
    return digest(`sha${bits}sum` as Name)(derive(process, { argv }));
  }) satisfies Program,
};
