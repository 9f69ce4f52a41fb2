import { derive } from './derive';
import { normalizePath } from './files/file-system';
import { namedPipe } from './named-pipe';
import type { Descriptor } from './pipe';
import type { Process, Program } from './process';
import { onTerminal } from './process';
import type { Run } from './run-command';
import { toolName } from './table';

/** Programs that read their file arguments. All except jq and nl accept `-` for stdin. */
const readers = /^(?:g?awk|base64|cat|cut|[ef]?grep|head|jq|less|md5sum|more|nl|sed|sha256sum|sort|tac|tail|uniq)$/;

/** Programs that pass their file arguments on to the command that they start. */
const starters = /^(?:env|nice|nohup|setsid|stdbuf|sudo|timeout)$/;

/**
 * Matches arguments that rule out streaming a file as stdin: with them, a program needs its own stdin or the file's
 * name, or reads a file that isn't its input.
 */
const needsFile = /^-(?:[a-zA-Z]*[fHLlR]|-\S*file|$)|FILENAME|getline|input_filename/;

/** Returns the descriptor of the `<(...)` that an argument refers to. */
export function substitutionAt(word: string, descriptors: Process['descriptors']): Descriptor | undefined {
  const open = descriptors?.get(Number(/\/dev\/fd\/(\d+)/.exec(word)?.[1]));
  return open?.isSubstitution ? open : undefined;
}

/**
 * Returns the index of a `<(...)` argument that can be streamed as stdin, or -1. It must be the last argument and the
 * only file.
 */
function streamedAt({ argv, descriptors, fs, cwd }: Process): number {
  const [last = '', others] = [argv.at(-1), argv.slice(1, -1)];
  if (!last.startsWith('/dev/fd/') || substitutionAt(last, descriptors)?.source?.ended !== false) return -1;
  if (/sum$/.test(argv[0]!) || others.some((word) => needsFile.test(word))) return -1;
  return others.some(
    (word) => fs.stat(normalizePath(word, cwd))?.kind === 'file' || (/grep/.test(argv[0]!) && /^-\w*r/.test(word)),
  )
    ? -1
    : argv.length - 1;
}

/**
 * Wraps a program so that text tools stream a named pipe or `<(...)` as data arrives. Other programs start only after
 * each `<(...)` that they name has ended.
 */
export const withPipedFiles =
  (program: Program): Program =>
  (process) => {
    const { argv, cwd, descriptors, env } = process;
    const name = toolName(argv[0] ?? '');
    const pipeOf = (word: string) => namedPipe(process, normalizePath(word, cwd));
    const pipeAt = readers.test(name) ? argv.findIndex((word, at) => at > 0 && pipeOf(word)) : -1;
    const hasAny = !starters.test(name) && [...(descriptors?.values() ?? [])].some((one) => one.isSubstitution);
    if (pipeAt < 0 && !hasAny) return program(process);
    return (function* (): Run {
      const at = pipeAt < 0 && readers.test(name) ? streamedAt(process) : pipeAt;
      const words = [...argv.filter((_, index) => index !== at), ...env.values()].join(' ');
      for (const path of words.match(/\/dev\/fd\/\d+/g) ?? []) {
        const source = substitutionAt(path, descriptors)?.source;
        for (; source && !source.ended; yield source.more()) source.peek();
      }
      const pipe = pipeAt < 0 ? undefined : yield* pipeOf(argv[at]!)!.open('read');
      const stdin = at < 0 ? undefined : (pipe ?? substitutionAt(argv[at]!, descriptors))?.source;
      const given = /^(?:jq|nl)$/.test(name) ? argv.toSpliced(at, 1) : argv.with(at, '-');
      const isTerminal = (number: number) => number !== 0 && onTerminal(process, number);
      try {
        const result = program(stdin ? derive(process, { argv: given, stdin, isTerminal }) : process);
        return typeof result === 'number' ? result : yield* result;
      } finally {
        pipe?.close?.();
      }
    })();
  };
