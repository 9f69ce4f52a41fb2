import { normalizePath } from '../../files/file-system';
import { readOptions, usage } from '../../options';
import type { Process, Program } from '../../process';
import { forEachFileOperand, throwNoSuchFile } from './on-files';

/** Returns the UID or GID for a name. A name that the image may define, but the simulation doesn't know, gets 1000. */
function idOf({ fs, anyFile }: Process, file: string, name: string): number | undefined {
  if (/^\d+$/.test(name)) return Number(name);
  const line = (fs.read(file) ?? '').split('\n').find((one) => one.split(':')[0] === name);
  return line === undefined ? (name === 'root' ? 0 : anyFile ? 1_000 : undefined) : Number(line.split(':')[2]);
}

export const chown: Program = (process) => {
  const options = readOptions(process.argv.slice(1), { flags: 'RhLHPcvf' });
  const [owner = '', ...files] = options.operands;
  if (files.length === 0)
    return usage(process, `${process.argv[0]} [-RhLHPcvf]... USER[:[GRP]] FILE...`, options.wrong);
  const onlyGroup = process.argv[0] === 'chgrp';
  const [user = '', group = ''] = onlyGroup ? ['', owner] : owner.split(':');
  const uid = user === '' ? undefined : idOf(process, '/etc/passwd', user);
  const gid = group === '' ? undefined : idOf(process, '/etc/group', group);
  if ((user !== '' && uid === undefined) || (group !== '' && gid === undefined)) {
    process.stderr(
      `${process.argv[0]}: unknown ${user !== '' && uid === undefined ? `user ${user}` : `group ${group}`}\n`,
    );
    return 1;
  }
  const isBanned = process.machine?.lacks?.('CHOWN');
  const change = (path: string): void => {
    if (!process.fs.exists(path)) throwNoSuchFile();
    const own = isBanned ? process.fs.stat(path) : undefined;
    // A file's owner needs no CHOWN capability to change the file to one of the owner's groups.
    if (own && uid !== undefined && uid !== own.uid) throw new Error('Operation not permitted');
    process.fs.change(path, { ...(uid === undefined ? {} : { uid }), ...(gid === undefined ? {} : { gid }) });
    if (options.has('R') && process.fs.isFolder(path))
      for (const name of process.fs.list(path)) change(normalizePath(name, path));
  };
  return forEachFileOperand(process, files, change);
};
