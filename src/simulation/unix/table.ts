import { assumedText } from '../../api';
import { isAtOrBelow } from '../../formats/paths';
import { standsIn } from './built-program';
import { derive } from './derive';
import { normalizePath } from './files/file-system';
import { isGnu } from './gnu';
import { withLongOptions } from './long-options';
import { isOnNoExec } from './machine';
import { growing, outgrowsMemory, reading, readsForever } from './memory';
import type { Process, Program } from './process';
import { unlisted } from './process';
import { forPerson } from './programs/for-person';
import { runtimeVersion, versionProgram } from './programs/versions';
import { toolOf } from './script-tools';
import { onPath, reachesPrograms } from './search-path';

/** The programs that are simulated, by name. Filled by `install`, so that the shell and its programs need not know each other's files. */
const programs = new Map<string, Program>();

/** Adds programs to the table. */
export function install(entries: Readonly<Record<string, Program>>): void {
  for (const [name, program] of Object.entries(entries)) programs.set(name, withLongOptions(name, program));
}

/** Finds what an interpreter does, which other programs of its container may do in its place. */
type Interpreting = (process: Process) => Program | undefined;

const interpreters: Interpreting[] = [];

/** Adds an interpreter, which is asked after the container's own server. */
export function installInterpreter(find: Interpreting): void {
  interpreters.push(find);
}

/** Finds the program for an interpreter's command line; undefined for other programs. */
function interpreted(process: Process): Program | undefined {
  for (const find of interpreters) {
    const program = find(process);
    if (program) return program;
  }
  return undefined;
}

/** Names of all programs that are simulated. */
export function programNames(): string[] {
  return [...programs.keys()];
}

/** `/usr/bin/env` -> `env`. */
export function toolName(command: string): string {
  return command.slice(command.lastIndexOf('/') + 1);
}

/** A tool that the image has and whose doings are not simulated. */
export const unsimulated: Program = (process) => {
  standsIn(process);
  process.stderr(`${process.argv[0]}: is in the image, but what it does is not simulated\n`);
  return 0;
};

/** Where images have the programs of their system. */
const systemFolder = /^(\/usr(\/local)?)?\/s?bin\//;

/** Whether a file has machine code for Linux, or came from the world's network, where most files without an ending are programs, and wait-for-it.sh is one. */
const isMachineCode = (name: string, content: string): boolean =>
  content.startsWith('\x7fELF') || (!/(?<!^wait-for-it)\.[a-z]+$/.test(name) && content.trimEnd() === assumedText);

/** Scripts of projects that download a build tool, and run it. */
const downloadsTool = /^(?:mvn|gradle)w$/;

/** The simulated program of a name. `docker-compose` runs as `docker` does, where its container reaches an engine. */
const programOf = (name: string, process: Process): Program | undefined =>
  programs.get(name === 'docker-compose' && process.engine ? 'docker' : name);

/** A tool that somebody brought along: it is known by its name, for its machine code does not run here. */
const brought = (name: string, process: Process): Program =>
  programOf(name, process) ??
  process.serverFor?.(process.argv, process.takesPlace ?? false) ??
  forPerson(name, (process) => {
    standsIn(process);
    process.stderr(`${process.argv[0]}: what this program does is not simulated\n`);
    // Dockerfiles check a download with `--version`.
    return process.isBuild ? 0 : 126;
  });

/** Whether a path is on the machine's own disk, of whose files the simulation knows little. */
function isOfMachine(process: Process, path: string): boolean {
  return process.machine?.mounts.some(({ type, target }) => type === 'bind' && isAtOrBelow(path, target)) ?? false;
}

/** Whether a path is in a folder of the machine that may have any program. */
function isAssumed(process: Process, path: string): boolean {
  return process.machine?.mounts.some(({ assumed, target }) => assumed && isAtOrBelow(path, target)) ?? false;
}

const shells = new Set(['ash', 'bash', 'dash', 'sh']);

/** Files of systems and languages that Dockerfiles change or copy, and the catalogue doesn't list. */
export const systemFile =
  /\/etc\/(?:apk|apt|default|locale|localtime|pam\.d|pki|security|ssl|timezone|yum)|\/usr\/share\/zoneinfo|\/usr\/local\/etc\/php|^\/bin\/sh$/;

/** In an image with unlisted files, a program finds the file or user that it misses, but no secret. Each build finds those of its system. */
function withAnyFile(program: Program, name: string, { anyFile, isBuild, argv, machine }: Process): Program {
  if (shells.has(name) || !(anyFile || (isBuild && argv.slice(1).some((word) => systemFile.test(word)))))
    return program;
  if (!isBuild && argv.some((word) => word.includes('/run/secrets/'))) return program;
  // A container that only looks at a file has nothing else to show.
  const isLook = !isBuild && /^(?:cat|head|ls|stat)$/.test(name);
  // A new volume gets the files that the image has at its place.
  const mounts = machine?.mounts.filter(
    ({ assumed, target, type }) => !assumed && (type !== 'volume' || /^\/(?!etc$|opt$)[^/]+$/.test(target)),
  );
  const isMounted = (path: string) => mounts?.some(({ target }) => `${path}/`.startsWith(`${target}/`));
  return function* (process) {
    const isAlone = isLook && process.pid === process.commandPid;
    const isStrict = isAlone && argv.some(isMounted);
    let misses = false;
    const stderr = (text: string) => {
      if (!isStrict && /No such file or directory|unknown (?:user|group)/.test(text)) misses = true;
      else if (!misses || !text.endsWith('previous errors\n')) process.stderr(text);
    };
    const result = program(derive(process, { stderr }));
    const code = typeof result === 'number' ? result : yield* result;
    if (misses && isAlone)
      process.stderr("# The simulation doesn't have all files of this image, and takes this one as there\n");
    // `grep` says so by its status alone.
    return misses || (name === 'grep' && code === 2) ? 0 : code;
  };
}

/** Options of the shell in a script's first line: `#!/bin/bash -ex`. */
export function optionsOf(content: string): string[] {
  const [, options] = /^#!\s*(?:\S*\/env\s+-S\s+)?\S+[ \t]+([-+][^\n]*)/.exec(content) ?? [];
  return options?.trim().split(/\s+/) ?? [];
}

/** The interpreter of a script's first line that its container surely lacks: bash, or a name with the line end of Windows. */
function lackingInterpreter(content: string, process: Process): string | undefined {
  if (process.outside || process.isOfMachine) return undefined;
  const [, name = ''] = /^#![ \t]*(?:\S*\/env +)?([^ \t\n]*)/.exec(content) ?? [];
  if (name.endsWith('\r')) return name;
  const isKnown = !process.hasUnlistedFiles && !process.anyFile;
  return toolName(name) === 'bash' && isKnown && !process.hasTool('bash') ? name : undefined;
}

/** The end of a script whose first line asks `env` for a program that isn't there. */
const unknownToEnv =
  (name: string): Program =>
  (process) => {
    const what = isGnu(process) ? `'${name.replace('\r', '\\r')}'` : `can't execute '${name}'`;
    process.stderr(`env: ${what}: No such file or directory\n`);
    return 127;
  };

/** The reason why the kernel doesn't run a file that may be run; undefined when it does. A shell or an init runs a script without `#!` itself. */
export function kernelRefusal(process: Process, path: string, byShell: boolean): string | undefined {
  const content = process.fs.read(path);
  if (!content || ((process.fs.stat(path)?.mode ?? 0) & 0o111) === 0) return undefined;
  if (content.startsWith('#!'))
    return lackingInterpreter(content, process)?.startsWith('/') ? 'no such file or directory' : undefined;
  const isText = !content.startsWith('\x7fELF') && !content.includes(assumedText);
  return isText && !byShell && !downloadsTool.test(toolName(path)) ? 'exec format error' : undefined;
}

/** The ID or name of a task's container. `docker exec $(docker ps -q) ls` asks for it as a program when there are two. */
const namesContainer = /^[0-9a-f]{12}(?:[0-9a-f]{52})?$|\.[0-9a-z]{25}$/;

/** The program for a command: `missing` when the container has none of that name, `denied` when it is a file that cannot be run. */
export function findProgram(process: Process, asked: string): Program | 'missing' | 'denied' {
  const name = toolName(asked);
  const own = process.ownProgram?.(asked, process);
  if (own) return own;
  const found = onPath(process, asked) ?? asked;
  if (!found.includes('/') && !reachesPrograms(process)) return 'missing';
  const command = found.includes('/') ? normalizePath(found, process.cwd) : found;
  if (command.includes('/')) {
    const content = process.fs.read(command);
    // A program may have the name of its data, as /etc/passwd does.
    const isTool = process.hasTool(name) && !command.startsWith('/etc/');
    const isScript = content?.startsWith('#!')
      ? /^#!.*\b(?:ba|da|a)?sh\b/.test(content)
      : name.endsWith('.sh') && content?.trim() !== assumedText;
    const isOwnScript = process.isBuiltIn?.(command) && isScript;
    if (content !== undefined && (process.fs.isWritten(command) || !isTool || isOwnScript)) {
      const script = programs.get('sh');
      if (script && ((process.fs.stat(command)?.mode ?? 0) & 0o111) !== 0 && !isOnNoExec(process, command)) {
        if (isMachineCode(name, content) || downloadsTool.test(name))
          return runtimeVersion(process, command) ?? brought(name, process);
        const lacking = lackingInterpreter(content, process);
        if (lacking !== undefined) return lacking.startsWith('/') ? 'missing' : unknownToEnv(lacking);
        const interpreter = interpreterOf(content);
        const first = interpreter === undefined ? toolOf(content) : [interpreter];
        if (first)
          return (inner) => {
            const [tool = ''] = first;
            const path = interpreter === undefined && found === asked ? inner.argv[0]! : command;
            const started = derive(inner, { argv: [...first, path, ...inner.argv.slice(1)] });
            const program = findProgram(started, tool);
            return (typeof program === 'string' ? unknownToEnv(tool) : program)(started);
          };
        // A script says which shell it is for; without a word, bash takes it for one of its own.
        const isBash = /^#![^\n]*\bbash\b/.test(content)
          ? process.hasTool('bash')
          : !content.startsWith('#!') && process.outside !== undefined;
        return (inner) =>
          script(
            derive(inner, {
              argv: [
                isBash ? 'bash' : 'sh',
                ...optionsOf(content),
                found === asked ? inner.argv[0]! : command,
                ...inner.argv.slice(1),
              ],
            }),
          );
      }
      return 'denied';
    }
    // On the user's own machine nothing is assumed.
    if (process.outside && !process.fs.isFolder(command)) return 'missing';
    // A path that leads to no program's folder is none.
    if (
      !systemFolder.test(command) &&
      !command.startsWith('/docker-entrypoint') &&
      content === undefined &&
      process.fs.isFolder(command)
    )
      return 'denied';
  }
  if (namesContainer.test(command)) return 'missing';
  if (isAssumed(process, command)) return programs.get(name) ?? process.serverFor?.(process.argv, false) ?? unsimulated;
  // An archive's own `install` is not the system's.
  const isOwn = name === 'install' && process.anyFile === true;
  if (!process.hasTool(name) || (isOwn && command.includes('/') && !systemFolder.test(command))) {
    // An archive or a package whose files are unknown may have brought a folder of programs.
    const mayBeThere = process.anyFile || (/\/s?bin\//.test(command) && process.hasTool(unlisted));
    if (mayBeThere && command.includes('/') && !systemFolder.test(command) && !process.lacks?.(command))
      return process.serverFor?.(process.argv, process.takesPlace ?? false) ?? unsimulated;
    return programs.has(name) && isOfMachine(process, command) ? brought(name, process) : 'missing';
  }
  if (outgrowsMemory(name, process)) return growing;
  if (readsForever(name, process.argv.slice(1))) return reading;
  // Apache's program has the name of BusyBox's server.
  const simulated = name === 'httpd' && process.env.has('HTTPD_VERSION') ? undefined : programOf(name, process);
  return (
    versionProgram(process.argv) ??
    (simulated && withAnyFile(simulated, name, process)) ??
    forPerson(
      name,
      process.serverFor?.(process.argv, process.takesPlace ?? false) ?? interpreted(process) ?? unsimulated,
    )
  );
}

/** The interpreter that a script's first line names, unless that is a shell: `python3` of `#!/usr/bin/env python3`. */
export const interpreterOf = (content: string): string | undefined =>
  /^#!\s*(?:\S*\/env\s+)?(?:\S*\/)?((?:python|node)[\d.]*)/.exec(content)?.[1];

/** Whether what a program does is simulated. */
export function isSimulated(command: string): boolean {
  return programs.has(toolName(command));
}
