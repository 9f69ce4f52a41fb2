import type { HostProgram } from '../host-process';
import type { DockerPlugin } from './run';
import { runDocker } from './run';

/** The `docker` program. It prints and behaves like CLI 28.2.2, and works with any engine through the Engine API. */
export const docker: HostProgram = (process) => runDocker(process);

/** Returns the `docker` program with the given plugins. */
export const dockerWith =
  (plugins: readonly DockerPlugin[]): HostProgram =>
  (process) =>
    runDocker(process, plugins);

export { type Command, dockerCommand, type Flag, findCommand } from './command';
export type { DockerPlugin } from './run';
