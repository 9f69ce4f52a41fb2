/** The programs inside containers, and how they are found and run. */

import { nodeLine } from '../guests/languages/node/node';
import { perlLine } from '../guests/languages/perl';
import { pythonProgram } from '../guests/languages/python/python';
import { bridgePrograms, libraryProgram } from './library/command';
import type { Program } from './process';
import { programs } from './programs';
import { diff } from './programs/diff';
import { socatLine } from './programs/socat';
import { install, installInterpreter } from './table';

/** Programs that the library does, at least a part of. */
const ofLibrary = new Set<Program>([libraryProgram, diff]);
const simulated = Object.entries(programs).flatMap(([name, { run }]) => (run ? [[name, run] as const] : []));
install(Object.fromEntries(simulated));
installInterpreter(({ argv }) => nodeLine(argv));
installInterpreter(({ argv }) => perlLine(argv));
installInterpreter(pythonProgram);
installInterpreter(({ argv }) => socatLine(argv));
bridgePrograms(
  simulated.map(([name]) => name),
  simulated.filter(([, run]) => !ofLibrary.has(run)).map(([name]) => name),
);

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
export { hostAddresses, isAddress } from './programs/dns-client';
export { type HttpOutcome, type HttpRequest, httpRequest } from './programs/http';
export { base64, parseUrl, type Target } from './programs/http-client';
export { loadOf } from './programs/stress';
export { daemons } from './programs/unsimulated';
export { parseShell, ShellSyntaxError } from './shell/syntax';
export { findProgram, install, isSimulated, toolName } from './table';
export { Terminal } from './terminal';
