import { assumedText } from '../../api';
import { isAtOrBelow } from '../../formats/paths';
import { markStandIn } from './built-program';
import { derive } from './derive';
import { normalizePath } from './files/file-system';
import { reportGap, reportSkippedWork } from './gap';
import { isGnu } from './gnu';
import { withLongOptions } from './long-options';
import { isOnNoExec } from './machine';
import { endlessReader, memoryHog, outgrowsMemory, readsForever } from './memory';
import type { Process, Program } from './process';
import { unlisted } from './process';
import { withInteractiveVersion } from './programs/for-person';
import { runtimeVersion, versionProgram } from './programs/versions';
import { shebangTool } from './script-tools';
import { onPath, reachesPrograms } from './search-path';

/**
 * The simulated programs, by name. `install` fills the table, so that the shell and the programs needn't import each
 * other.
 */
const programs = new Map<string, Program>();

/** Registers simulated programs by name. */
export function install(entries: Readonly<Record<string, Program>>): void {
  for (const [name, program] of Object.entries(entries)) programs.set(name, withLongOptions(name, program));
}

/** Returns the simulated program that stands in for an interpreter's command line, if there is one. */
type Interpreting = (process: Process) => Program | undefined;

const interpreters: Interpreting[] = [];

/** Registers an interpreter. Interpreters are tried after the container's own server. */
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

/** Returns the names of all simulated programs. */
export function programNames(): string[] {
  return [...programs.keys()];
}

/** Returns a command's base name, such as `env` for `/usr/bin/env`. */
export function toolName(command: string): string {
  return command.slice(command.lastIndexOf('/') + 1);
}

/** Stands in for a tool that the image has but the simulation doesn't implement. */
export const unsimulated: Program = (process) => {
  markStandIn(process);
  reportSkippedWork(process, `${process.argv[0]}: is in the image, but what it does is not simulated`);
  return 0;
};

/** Matches the folders that hold an image's system programs. */
const systemFolder = /^(\/usr(\/local)?)?\/s?bin\//;

/**
 * Returns true if a file is a Linux binary, or a placeholder for a download that is probably a program: its name has no
 * extension, or is wait-for-it.sh.
 */
const isMachineCode = (name: string, content: string): boolean =>
  content.startsWith('\x7fELF') || (!/(?<!^wait-for-it)\.[a-z]+$/.test(name) && content.trimEnd() === assumedText);

/** Matches project wrapper scripts that download a build tool and run it. */
const downloadsTool = /^(?:mvn|gradle)w$/;

/** Returns the simulated program for a name. `docker-compose` runs as `docker` if the container can reach an engine. */
const programOf = (name: string, process: Process): Program | undefined =>
  programs.get(name === 'docker-compose' && process.engine ? 'docker' : name);

/** Returns the program for a binary that the user added. It is chosen by name, because machine code can't run here. */
const brought = (name: string, process: Process): Program =>
  programOf(name, process) ??
  process.serverFor?.(process.argv, process.takesPlace ?? false) ??
  withInteractiveVersion(name, (process) => {
    markStandIn(process);
    reportGap(process, `${process.argv[0]}: what this program does is not simulated\n`);
    // Succeed in builds, because Dockerfiles check a download with `--version`.
    return process.isBuild ? 0 : 126;
  });

/** Returns true if a path is in a bind mount of the machine's disk, whose files the simulation mostly doesn't know. */
function isOfMachine(process: Process, path: string): boolean {
  return process.machine?.mounts.some(({ type, target }) => type === 'bind' && isAtOrBelow(path, target)) ?? false;
}

/** Returns true if a path is in a mounted folder that is assumed to contain any program. */
function isAssumed(process: Process, path: string): boolean {
  return process.machine?.mounts.some(({ assumed, target }) => assumed && isAtOrBelow(path, target)) ?? false;
}

const shells = new Set(['ash', 'bash', 'dash', 'sh']);

/** Matches system and language files that Dockerfiles change or copy, but that the catalogue doesn't list. */
export const systemFile =
  /\/etc\/(?:apk|apt|default|locale|localtime|pam\.d|pki|security|ssl|timezone|yum)|\/usr\/share\/zoneinfo|\/usr\/local\/etc\/php|^\/bin\/sh$/;

/**
 * Wraps a program so that a missing file or user isn't an error in an image whose files aren't all known. Secrets are
 * never assumed to exist. In builds, system files always are.
 */
function withAnyFile(program: Program, name: string, { anyFile, isBuild, argv, machine }: Process): Program {
  if (shells.has(name) || !(anyFile || (isBuild && argv.slice(1).some((word) => systemFile.test(word)))))
    return program;
  if (!isBuild && argv.some((word) => word.includes('/run/secrets/'))) return program;
  // If such a command is the container's only one, a missing file gets a note below, since the container would
  // otherwise print nothing.
  const isLook = !isBuild && /^(?:cat|head|ls|stat)$/.test(name);
  // A volume may hold unknown files too, because a new volume is filled with the image's files at its mount point.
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
    if (misses || name === 'grep')
      for (const word of argv.slice(name === 'grep' ? -1 : 1)) if (word.startsWith('/')) process.dependsOn?.(word);
    if (misses && isAlone)
      process.stderr("# The simulation doesn't have all files of this image, and takes this one as there\n");
    // `grep` reports a missing file only through its exit code.
    return misses || (name === 'grep' && code === 2) ? 0 : code;
  };
}

/** Returns the shell options in a script's shebang line, such as `-ex` in `#!/bin/bash -ex`. */
export function shebangOptions(content: string): string[] {
  const [, options] = /^#!\s*(?:\S*\/env\s+-S\s+)?\S+[ \t]+([-+][^\n]*)/.exec(content) ?? [];
  return options?.trim().split(/\s+/) ?? [];
}

/**
 * Returns the shebang's interpreter if the container certainly lacks it: bash, or a name that ends with a carriage
 * return.
 */
function lackingInterpreter(content: string, process: Process): string | undefined {
  if (process.outside || process.isOfMachine) return undefined;
  const [, name = ''] = /^#![ \t]*(?:\S*\/env +)?([^ \t\n]*)/.exec(content) ?? [];
  if (name.endsWith('\r')) return name;
  const isKnown = !process.hasUnlistedFiles && !process.anyFile;
  return toolName(name) === 'bash' && isKnown && !process.hasTool('bash') ? name : undefined;
}

/** Returns a program that fails as `env` does when a shebang names a missing interpreter. */
const unknownToEnv =
  (name: string): Program =>
  (process) => {
    const what = isGnu(process) ? `'${name.replace('\r', '\\r')}'` : `can't execute '${name}'`;
    process.stderr(`env: ${what}: No such file or directory\n`);
    return 127;
  };

/**
 * Returns the kernel's error for an executable file that it can't run, or undefined if it can. A shell or an init runs
 * a script without `#!` itself.
 */
export function kernelRefusal(process: Process, path: string, byShell: boolean): string | undefined {
  const content = process.fs.read(path);
  if (!content || ((process.fs.stat(path)?.mode ?? 0) & 0o111) === 0) return undefined;
  if (content.startsWith('#!'))
    return lackingInterpreter(content, process)?.startsWith('/') ? 'no such file or directory' : undefined;
  const isText = !content.startsWith('\x7fELF') && !content.includes(assumedText);
  return isText && !byShell && !downloadsTool.test(toolName(path)) ? 'exec format error' : undefined;
}

/**
 * Matches a container's ID or a task's name. If two containers run, `docker exec $(docker ps -q) ls` passes the second
 * one's ID as the program.
 */
const namesContainer = /^[0-9a-f]{12}(?:[0-9a-f]{52})?$|\.[0-9a-z]{25}$/;

/**
 * Finds the program for a command. Returns `missing` if the container has none of that name, or `denied` if the file
 * can't be executed.
 */
export function findProgram(process: Process, asked: string): Program | 'missing' | 'denied' {
  const name = toolName(asked);
  const own = process.ownProgram?.(asked, process);
  if (own) return own;
  const found = onPath(process, asked) ?? asked;
  if (!found.includes('/') && !reachesPrograms(process)) return 'missing';
  const command = found.includes('/') ? normalizePath(found, process.cwd) : found;
  if (command.includes('/')) {
    const content = process.fs.read(command);
    // A data file may share a program's name, as /etc/passwd does.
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
        const first = interpreter === undefined ? shebangTool(content) : [interpreter];
        if (first)
          return (inner) => {
            const [tool = ''] = first;
            const path = interpreter === undefined && found === asked ? inner.argv[0]! : command;
            const started = derive(inner, { argv: [...first, path, ...inner.argv.slice(1)] });
            const program = findProgram(started, tool);
            return (typeof program === 'string' ? unknownToEnv(tool) : program)(started);
          };
        // The shebang line selects the shell. On a machine, a script without one runs in bash.
        const isBash = /^#![^\n]*\bbash\b/.test(content)
          ? process.hasTool('bash')
          : !content.startsWith('#!') && process.outside !== undefined;
        return (inner) =>
          script(
            derive(inner, {
              argv: [
                isBash ? 'bash' : 'sh',
                ...shebangOptions(content),
                found === asked ? inner.argv[0]! : command,
                ...inner.argv.slice(1),
              ],
            }),
          );
      }
      return 'denied';
    }
    // On the user's own machine, no program is assumed to exist.
    if (process.outside && !process.fs.isFolder(command)) return 'missing';
    // A folder outside the system's program folders can't be executed.
    if (
      !systemFolder.test(command) &&
      !command.startsWith('/docker-entrypoint') &&
      content === undefined &&
      process.fs.isFolder(command)
    )
      return 'denied';
  }
  if (namesContainer.test(command)) return 'missing';
  if (command.includes('/') && !systemFolder.test(command)) process.dependsOn?.(normalizePath(command, process.cwd));
  if (isAssumed(process, command)) return programs.get(name) ?? process.serverFor?.(process.argv, false) ?? unsimulated;
  // An `install` script from an unpacked archive isn't the system's `install`.
  const isOwn = name === 'install' && process.anyFile === true;
  if (!process.hasTool(name) || (isOwn && command.includes('/') && !systemFolder.test(command))) {
    // An archive or package with unknown files may have added a folder of programs.
    const mayBeThere = process.anyFile || (/\/s?bin\//.test(command) && process.hasTool(unlisted));
    if (mayBeThere && command.includes('/') && !systemFolder.test(command) && !process.lacks?.(command))
      return process.serverFor?.(process.argv, process.takesPlace ?? false) ?? unsimulated;
    return programs.has(name) && isOfMachine(process, command) ? brought(name, process) : 'missing';
  }
  if (outgrowsMemory(name, process)) return memoryHog;
  if (readsForever(name, process.argv.slice(1))) return endlessReader;
  // Apache's `httpd` has the same name as BusyBox's server.
  const simulated = name === 'httpd' && process.env.has('HTTPD_VERSION') ? undefined : programOf(name, process);
  return (
    versionProgram(process.argv) ??
    (simulated && withAnyFile(simulated, name, process)) ??
    withInteractiveVersion(
      name,
      process.serverFor?.(process.argv, process.takesPlace ?? false) ?? interpreted(process) ?? unsimulated,
    )
  );
}

/** Returns the Python or Node interpreter in a script's shebang line, such as `python3` in `#!/usr/bin/env python3`. */
export const interpreterOf = (content: string): string | undefined =>
  /^#!\s*(?:\S*\/env\s+)?(?:\S*\/)?((?:python|node)[\d.]*)/.exec(content)?.[1];

/** Returns true if the simulation implements a program. */
export function isSimulated(command: string): boolean {
  return programs.has(toolName(command));
}
