import { assumedText } from '../../api';
import { noteUnchecked } from '../runtime/unchecked';
import type { Process } from './process';

/** The prefixes that identify files built by the imitated compilers. */
export const binaryPrefixes = { go: '\x7fELF go ', java: 'PK java ' };

/** Returns true if a file's content is a placeholder for a program or a download that the simulation doesn't have. */
export const looksStandIn = (text: string): boolean =>
  text === '\x7fELF' ||
  text.trimEnd() === assumedText ||
  Object.values(binaryPrefixes).some((mark) => text.startsWith(mark));

/**
 * Marks the process as running an imitated program, so that its container's file changes are never written to the
 * user's real files.
 */
export function markStandIn(process: Process): void {
  noteImitated(process);
  if (process.fs.writer) process.fs.writer.standsIn = true;
}

/** Records that a program was only imitated, along with the packages that it was asked to install. */
export function noteImitated({ argv, sim }: Process): void {
  const name = (argv[0] ?? '').replace(/.*\//, '');
  const isCompiler = /^(?:cargo|cc|clang|dotnet|g\+\+|gcc|go|javac|rustc|tsc)$/.test(name);
  noteUnchecked(sim, isCompiler ? 'compiler' : 'program', name);
  if (!/^(?:cargo|composer|\w*dnf|gem|go|p?npm|pip[3x]?|poetry|python3?|snap|uv|yarn|yum|zypper)$/.test(name)) return;
  const verb = argv.findIndex((word) => /^(?:add|ci|get|i|install|require)$/.test(word));
  if (verb < 0) return;
  // Leave out options and URLs, because they may contain passwords.
  const named = argv.filter(
    (word, at) => at > verb && /^[@\w][^:]*$/.test(word) && !/^-r$|^-.*(?:key|pass|token)/i.test(argv[at - 1]!),
  );
  for (const one of named.length > 0 ? named : [`list of ${name} ${argv[verb]}`]) noteUnchecked(sim, 'package', one);
}

/** Serializes a program's sources as the content of an imitated compiler's output file. */
export const packSources = (mark: string, program: object): string => `${mark}${JSON.stringify(program)}`;

/** Returns the sources stored in a file by `packSources`, or undefined for any other file. */
export function unpackSources<Program extends object>(mark: string, text: string | undefined): Program | undefined {
  if (!text?.startsWith(mark)) return undefined;
  try {
    return JSON.parse(text.slice(mark.length)) as Program;
  } catch {
    return undefined;
  }
}
