import type { Process, Program } from '../../simulation/unix';
import type { Run } from '../../simulation/unix/run-command';
import { finish } from '../../simulation/unix/run-command';
import { syncLoginFiles } from '../../terminal/shell/login-disks';
import { waitFor } from '../../terminal/shell/wait-for';
import { storeWrittenFiles } from './login';
import { labOf, ownMachine } from './own-machine';

const aboutLogs = /\/var\/lib\/docker(?:\/containers|\/\*|\/? |\/?$)|LogPath/;

/** Refreshes the log files of the machine's containers, if `text` refers to them. */
export function* bringLogs(text: string, process: Process): Run<void> {
  if (!aboutLogs.test(text) || !(yield* ownMachine(process))) return;
  yield* waitFor(labOf(process).writtenFiles(process.hostname, 0, true));
  yield* storeWrittenFiles(process, process.hostname);
  yield* syncLoginFiles(process);
}

/** Wraps a program so that containers' log files are refreshed first if its arguments or folder refer to them. */
export const withLogFiles =
  (program: Program): Program =>
  (process) => {
    const text = `${process.cwd} ${process.argv.join(' ')}`;
    return aboutLogs.test(text) ? afterLogs(text, program, process) : program(process);
  };

function* afterLogs(text: string, program: Program, process: Process): Run {
  yield* bringLogs(text, process);
  return yield* finish(program, process);
}
