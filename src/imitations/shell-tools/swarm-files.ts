import { raftLogFile } from '../../formats/paths';
import type { Process, Program } from '../../simulation/unix';
import { normalizePath } from '../../simulation/unix/files/file-system';
import type { Run } from '../../simulation/unix/run-command';
import { derive, finish } from '../../simulation/unix/run-command';
import { waitFor } from '../../terminal/shell/wait-for';
import { swarmFilePath } from './openssl/node-certificate';
import { labOf, ownMachine } from './own-machine';

const certificates = '/var/lib/docker/swarm/certificates';

/** Returns true if a command may be copying the Raft log of a running manager. */
const copiesLog = ({ argv, cwd, fs }: Process): boolean =>
  /^(?:cp|rsync|scp|tar|zip)$/.test(argv[0]!) &&
  [cwd, ...argv.map((word) => normalizePath(word, cwd))].some((path) =>
    /\/var\/lib\/docker(?:\/swarm\b|$)/.test(path),
  ) &&
  fs.read(raftLogFile) === '';

/** Returns the paths in the node's certificates folder, if the command is an `ls` of that folder. */
const listedBy = ({ argv, cwd, fs }: Process): readonly string[] =>
  argv[0] === 'ls' &&
  [cwd, ...argv].some((word) => normalizePath(word, cwd) === certificates) &&
  fs.isFolder(certificates)
    ? fs.list(certificates).map((name) => `${certificates}/${name}`)
    : [];

/**
 * Wraps a program so that it sees content in the node's certificate, key and Raft log files, which are empty on disk.
 * `show` prints a certificate or key file.
 */
export const withSwarmFiles =
  (program: Program, show: () => Program): Program =>
  (process) => {
    const { argv, cwd, fs } = process;
    const named = argv[0] === 'openssl' ? [] : argv.filter((word) => /\.(?:crt|key)$/.test(word));
    const paths = [...named, ...listedBy(process)]
      .map((word) => normalizePath(word, cwd))
      .filter((path) => swarmFilePath.test(path) && fs.read(path) === '');
    return paths.length === 0 && !copiesLog(process) ? program(process) : withTexts(paths, show(), program, process);
  };

function* withTexts(paths: readonly string[], show: Program, program: Program, process: Process): Run {
  const { argv, fs } = process;
  const texts = new Map<string, string>();
  for (const path of new Set(paths)) {
    const stdout = (text: string) => void texts.set(path, (texts.get(path) ?? '') + text);
    yield* finish(show, derive(process, { argv: [argv[0]!, path], stdout, signals: {} }));
  }
  const own = copiesLog(process) && (yield* ownMachine(process));
  if (own) texts.set(raftLogFile, (yield* waitFor(labOf(process).raftLog(own.Hostname))).log);
  const read = (path: string) => texts.get(path) ?? fs.read(path);
  const stat: typeof fs.stat = (path, ...rest) => {
    const found = fs.stat(path, ...rest);
    return found && paths.includes(path) ? { ...found, size: read(path)?.length ?? 0 } : found;
  };
  return yield* finish(program, derive(process, { fs: { ...fs, read, stat } }));
}
