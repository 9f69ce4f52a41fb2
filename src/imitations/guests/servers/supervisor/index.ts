import { startedDaemon } from '../../../../simulation/daemon/containers/processes/commands';
import type { Guest } from '../../../../simulation/daemon/guest';
import { derive } from '../../../../simulation/unix/derive';
import type { Process, Program } from '../../../../simulation/unix/process';
import { sampleSupervisorConfig } from '../../../../simulation/unix/programs/packages/package-files';
import { finish } from '../../../../simulation/unix/run-command';
import { toolName } from '../../../../simulation/unix/table';
import { hasSupervisor } from '../../languages/apps/libraries';
import { supervisorctl } from './control';
import { supervisord } from './daemon';
import { findMainFile, SettingsError } from './settings';

const isSupervisord = (command: string): boolean => toolName(command) === 'supervisord';

/**
 * Returns the Supervisor program that a process runs. Returns undefined for other programs, or if the configuration may
 * be among the image's unlisted files.
 */
function supervisorProgram(asking: Process): Program | undefined {
  const [command = '', ...words] = asking.argv;
  const name = toolName(command);
  if (name === 'echo_supervisord_conf')
    return ({ stdout }) => {
      stdout(
        `${sampleSupervisorConfig('/tmp/supervisord.log').replace(';nodaemon', 'nodaemon')};[include]\n;files = relative/directory/*.ini\n`,
      );
      return 0;
    };
  if (asking.isBuild || (name !== 'supervisord' && name !== 'supervisorctl')) return undefined;
  const asksVersion = /^(?:-v|--version|version)$/.test(words.join(' '));
  if (!asksVersion && asking.hasUnlistedFiles && findMainFile(asking) === undefined) return undefined;
  return function* (process) {
    if (asksVersion) {
      process.stdout('4.2.5\n');
      return 0;
    }
    try {
      return yield* finish(name === 'supervisord' ? supervisord : supervisorctl, process);
    } catch (error) {
      if (!(error instanceof SettingsError)) throw error;
      process.stderr(`Error: ${error.message}\nFor help, use /usr/bin/${name} -h\n`);
      return 2;
    }
  };
}

export const supervisor: Guest = {
  isProgram: ([name = ''], image) => isSupervisord(name) && hasSupervisor(image),
  command({ container: { definition, extraTools }, process, argv: given }) {
    const argv = startedDaemon(given) === 'supervisor' ? ['supervisord'] : given;
    const program = hasSupervisor(definition, extraTools) && supervisorProgram(derive(process, { argv }));
    return program ? (own) => program(derive(own, { argv })) : undefined;
  },
};
