/** The programs inside containers, and the code that finds and runs them. */

import { bridgePrograms, libraryProgram } from './library/command';
import type { Process, Program } from './process';
import { programs } from './programs';
import type { TextProtocol } from './programs/network/connection';
import { textProtocols } from './programs/network/connection';
import { socatLine } from './programs/network/socat';
import { diff } from './programs/text/diff';
import { install, installInterpreter, programNames } from './table';

/** The programs that the shell library implements, at least in part. */
const ofLibrary = new Set<Program>([libraryProgram, diff]);
const simulated = Object.entries(programs).flatMap(([name, { run }]) => (run ? [[name, run] as const] : []));
const libraryNames = simulated.flatMap(([name, run]) => (ofLibrary.has(run) ? name : []));

/** Extra programs for containers and the shell. */
export interface GuestPrograms {
  /** Programs by name. A container has one only if its image or an installed package provides that name. */
  readonly programs?: Readonly<Record<string, Program>>;
  /** Finds the program for an interpreter's command line. */
  readonly interpreter?: (process: Process) => Program | undefined;
  readonly protocol?: TextProtocol;
}

export function installPrograms(all: readonly GuestPrograms[]): void {
  for (const { programs = {}, interpreter, protocol } of all) {
    install(programs);
    if (interpreter) installInterpreter(interpreter);
    if (protocol) textProtocols.set(protocol.port, protocol);
  }
  const names = programNames();
  bridgePrograms(
    names,
    names.filter((name) => !libraryNames.includes(name)),
  );
}

installPrograms([{ programs: Object.fromEntries(simulated), interpreter: ({ argv }) => socatLine(argv) }]);

export { type LibraryFactory, provideShellLibrary, readyShellLibrary } from './library/library';
export type { Machine } from './machine';
export {
  forever,
  type Input,
  noInput,
  type Process,
  type Program,
  Running,
  type Signals,
  sleep,
  textInput,
  type Wait,
} from './process';
export { ProcessTable } from './process-table';
export { folderOf, toolsOf, type Userland } from './programs';
export { hostAddresses, isAddress } from './programs/dns/dns-client';
export { type HttpOutcome, type HttpRequest, httpRequest } from './programs/http/http';
export { base64, parseUrl, type Target } from './programs/http/http-client';
export { loadOf } from './programs/processes/stress';
export { daemons } from './programs/unsimulated';
export { parseShell, ShellSyntaxError } from './shell/syntax';
export { findProgram, install, isSimulated, toolName } from './table';
export { Terminal } from './terminal';
