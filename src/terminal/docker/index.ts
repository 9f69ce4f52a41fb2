import type { HostProgram } from '../host-process';
import type { DockerPlugin } from './run';
import { runDocker } from './run';

/** The docker command, as version 28.2.2 prints and behaves, speaking the Engine API to whatever engine there is. */
export const docker: HostProgram = (process) => runDocker(process);

/** The same with commands that others add. */
export const dockerWith =
  (plugins: readonly DockerPlugin[]): HostProgram =>
  (process) =>
    runDocker(process, plugins);

export { type Command, dockerCommand, type Flag, findCommand } from './command';
export type { DockerPlugin } from './run';
