import type { KeptFiles } from '../../client/user-files/kept-files';
import type { HostProgram } from '../../terminal/host-process';
import type { CellShell } from '../../terminal/session/cell-shell';
import type { App } from '../app';
import { machineFor } from '../terminals/swarm/machine';

/** `checkRunning` guards each command, since one may still be running when the user's own swarm comes back. */
export async function openLessonShell(app: App, checkRunning: () => void, files?: KeptFiles): Promise<CellShell> {
  const { CellShell, loadShellLibrary } = await import('../terminals/swarm/shell-bundle');
  await loadShellLibrary();

  const machine = await machineFor(app, 'swarm-1');
  const engine: typeof machine.engine = (...address) => {
    checkRunning();
    return machine.engine(...address);
  };
  // A plan loads the whole analysis, which most lessons don't need.
  const swarmscope: HostProgram = async (process) =>
    (await import('../../views/course/plan-command')).makePlanCommand(machine.timers)(process);
  return new CellShell({ ...machine, engine, programs: { ...machine.programs, swarmscope } }, files);
}
