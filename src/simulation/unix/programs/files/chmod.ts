import { messageOf } from '../../../../api/errors';
import { normalizePath } from '../../files/file-system';
import { usualMask } from '../../files/masked';
import { isGnu } from '../../gnu';
import { readOptions, usage } from '../../options';
import type { Program } from '../../process';
import { modeText } from '../accounts/accounts';
import { throwNoSuchFile } from './on-files';

export const validMode = /^(?:0*[0-7]{1,4}|(?:(?:^|,)[ugoa]*(?:[-+=](?:[ugo]|[rwxXst]*))+)+)$/;
const bitsOfUsers: Readonly<Record<string, number>> = { u: 0o4700, g: 0o2070, o: 0o1007, a: 0o7777 };
const bitsOfRights: Readonly<Record<string, number>> = { r: 0o444, w: 0o222, x: 0o111, s: 0o6000, t: 0o1000 };

/**
 * Applies a mode such as `755` or `u+x,go=u-w` to an existing mode. A clause without u, g, o or a doesn't affect the
 * bits in `mask`.
 */
export function changedMode(text: string, before: number, isFolder: boolean, mask: number): number {
  if (/^\d/.test(text)) return Number.parseInt(text, 8);
  let mode = before;
  for (const part of text.split(',')) {
    const users = [.../^[ugoa]*/.exec(part)![0]].reduce((all, one) => all | bitsOfUsers[one]!, 0);
    for (const [, sign, letters = ''] of part.matchAll(/([-+=])(\w*)/g)) {
      const rights = [...letters].reduce((all, one) => {
        if (one === 'X') return isFolder || mode & 0o111 ? all | 0o111 : all;
        return all | (bitsOfRights[one] ?? ((mode >> (3 * 'ogu'.indexOf(one))) & 7) * 0o111);
      }, 0);
      const bits = rights & (users || ~mask);
      if (sign === '=') mode &= ~(users || 0o7777);
      mode = sign === '-' ? mode & ~bits : mode | bits;
    }
  }
  return mode;
}

const shown = (mode: number): string => `${mode.toString(8).padStart(4, '0')} (${modeText('file', mode).slice(1)})`;

/** `chmod [-Rcvf] MODE FILE...` changes file permissions. Options may appear anywhere. */
export const chmod: Program = (process) => {
  const { fs, cwd, stdout, stderr } = process;
  const words = process.argv.slice(1);
  // A mode such as `-x` looks like an option, so it is removed before the options are parsed.
  const taking = words.find((word) => /^-[rwxXst]/.test(word) && validMode.test(word));
  const options = readOptions(
    words.filter((word) => word !== taking),
    {
      flags: 'Rcvf',
      values: '=',
      long: {
        recursive: 'R',
        changes: 'c',
        verbose: 'v',
        silent: 'f',
        quiet: 'f',
        reference: '=',
        'preserve-root': '!',
      },
    },
  );
  const names = [...options.operands];
  const model = options.value('=');
  const text = model === undefined ? (taking ?? names.shift()) : fs.stat(normalizePath(model, cwd))?.mode?.toString(8);
  if (options.wrong !== undefined || names.length === 0)
    return usage(process, 'chmod [-Rcvf] MODE[,MODE]... FILE...', options.wrong);
  const gnu = isGnu(process);
  if (text === undefined || !validMode.test(text)) {
    const why = gnu ? `invalid mode: ‘${text}’` : `invalid mode '${text}'`;
    stderr(
      `chmod: ${text === undefined ? `failed to get attributes of '${model}': No such file or directory` : why}\n`,
    );
    return 1;
  }
  let status = 0;
  const change = (name: string, path: string): void => {
    const isThere = name !== '' && fs.exists(path);
    try {
      if (!isThere) throwNoSuchFile();
      const isFolder = fs.isFolder(path);
      const before = (fs.stat(path)?.mode ?? (isFolder ? 0o755 : 0o644)) & 0o7777;
      const mode = changedMode(text, before, isFolder, process.mask ?? usualMask);
      fs.change(path, { mode });
      if (mode !== before && (options.has('v') || options.has('c')))
        stdout(`mode of '${name}' changed ${gnu ? `from ${shown(before)} ` : ''}to ${shown(mode)}\n`);
      else if (options.has('v')) stdout(`mode of '${name}' retained as ${shown(mode)}\n`);
    } catch (error) {
      // If an image's files aren't all known, their owners aren't either, so report a missing file instead of a
      // permission error.
      const isRefused = isThere && !process.anyFile;
      const told = gnu ? `${isRefused ? 'changing permissions of' : 'cannot access'} '${name}'` : name;
      if (!options.has('f')) stderr(`chmod: ${told}: ${isRefused ? messageOf(error) : 'No such file or directory'}\n`);
      status = 1;
    }
    if (!isThere || !options.has('R') || !fs.isFolder(path)) return;
    for (const inside of fs.list(path))
      if (fs.readLink(normalizePath(inside, path)) === undefined)
        change(`${name.replace(/\/$/, '')}/${inside}`, normalizePath(inside, path));
  };
  for (const name of names) change(name, normalizePath(name, cwd));
  return status;
};
