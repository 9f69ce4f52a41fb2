import { unitMark } from '../../formats/paths';
import type { Program } from '../../simulation/unix';
import { cronDaemon, crontab as keep } from '../../simulation/unix/programs/processes/cron';
import type { Run } from '../../simulation/unix/run-command';
import { call, derive, finish } from '../../simulation/unix/run-command';
import { startJob } from '../../simulation/unix/shell/jobs';
import { unitEnvironment } from './systemd/units';

const folder = '/var/spool/cron/crontabs';
const pidFile = '/run/systemd/cron.pid';

/** The shell script that implements `crontab -e`. It gets the other options as arguments. */
const editing = 'f=/run/crontab; crontab "$@" -l > $f 2> /dev/null; editor $f && crontab "$@" $f; s=$?; rm $f; exit $s';

/** Imitates a machine's `crontab`. The cron daemon starts when the first job is added. */
export const crontab: Program = function* (process): Run {
  const { argv, fs, processes } = process;
  if (argv.includes('-e') && process.hasTool('editor'))
    return yield* call(derive(process, { argv: ['sh', '-c', editing, ...argv.filter((word) => word !== '-e')] }));
  const status = yield* finish(keep, process);
  const isRunning = processes.get(Number(fs.read(pidFile)))?.argv[0] === 'cron';
  if (isRunning || !fs.isFolder(folder)) return status;
  const own = { argv: ['cron'], env: unitEnvironment(process, 'cron') };
  fs.write(
    pidFile,
    `${startJob(cronDaemon(folder, false, unitMark('cron', 'stopped')), derive(process, { descriptors: new Map() }), own).pid}`,
  );
  return status;
};
