// `swarmscope plan` for the shells of lessons. It tries a stack's files on a copy of the shell's swarm.
import { messageOf } from '../../api/errors';
import type { EngineClient } from '../../client/engine-client';
import { breakLongLines } from '../../formats/long-lines';
import { stops } from '../../problems/judgement';
import type { HostTimers } from '../../simulation/engine/lifecycle/pacer';
import { toAbsolutePath } from '../../stack/compose/paths';
import type { FolderEntry, ProjectDisk } from '../../stack/project/disk';
import { relativePath } from '../../stack/project/disk';
import { openProject } from '../../stack/project/open';
import { analyse } from '../../trials/analysis/analyse';
import { readClusterForTrial } from '../../trials/connections/manager/read';
import { planOf } from '../../trials/plan/verdict';
import { reportOfPlan } from '../../trials/report/of-plan';
import { reportText } from '../../trials/report/text';

interface ShellFiles {
  read(path: string): Promise<Uint8Array>;
  list(path: string): Promise<readonly string[]>;
  kind(path: string): Promise<'file' | 'directory' | undefined>;
}

/** The part of a shell's process that a plan needs. */
interface PlanProcess {
  readonly args: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  readonly cwd: string;
  readonly files: ShellFiles;
  readonly stdout: { write(text: string): void };
  readonly stderr: { write(text: string): void };
  readonly signal: AbortSignal;
  /** A clock that jumps while the shell waits has to stand still for the trial. */
  readonly clock: { hold?<Result>(work: Promise<Result>): Promise<Result> };
  engine(): EngineClient;
}

const usage = "This shell has only one of Swarmscope's commands: swarmscope plan --stack NAME FILE...";
/** A lesson's notebook has no room for more. */
const lineWidth = 72;

export const makePlanCommand =
  (host: HostTimers) =>
  async (process: PlanProcess): Promise<number> => {
    const [command, option, name, ...files] = process.args;
    try {
      if (command !== 'plan' || option !== '--stack' || name === undefined || files.length === 0)
        throw new Error(usage);
      return await printPlan(name, files, process, host);
    } catch (error) {
      process.stderr.write(`swarmscope: ${messageOf(error)}\n`);
      return 2;
    }
  };

async function printPlan(
  name: string,
  files: readonly string[],
  process: PlanProcess,
  host: HostTimers,
): Promise<number> {
  const { cwd, env, signal } = process;
  const disk = toProjectDisk(process.files);
  const opened = await openProject({ exactFiles: files.map((file) => toAbsolutePath(cwd, file)), name }, disk);

  const analysis = analyse(opened, {
    files: { disk, folder: cwd, variablesOf: () => env, shownPath: (path) => relativePath(cwd, path) },
    cluster: await readClusterForTrial(process.engine(), [name]),
    trial: { host, signal, isForDocker: true },
  });
  const { stacks, unread } = await (process.clock.hold?.(analysis) ?? analysis);
  const plan = stacks[0] && planOf(stacks[0]);
  if (!plan) throw new Error(unread[0]?.error ?? `the files of ${name} can't be planned`);

  process.stdout.write(breakLongLines(reportText(reportOfPlan(plan)), lineWidth));
  return plan.judgements.some(stops) ? 1 : 0;
}

function toProjectDisk(files: ShellFiles): ProjectDisk {
  const kindAt = async (path: string) => {
    const kind = await files.kind(path);
    return kind === 'directory' ? 'folder' : kind;
  };

  return {
    read: (path) => files.read(path),
    realPath: async (path) => path,
    async list(folder) {
      const describe = async (name: string): Promise<FolderEntry> => ({
        name,
        kind: (await kindAt(toAbsolutePath(folder, name))) ?? 'other',
      });
      return Promise.all((await files.list(folder)).map(describe));
    },
    async stat(path) {
      const kind = await kindAt(path);
      return kind && { kind, size: kind === 'file' ? (await files.read(path)).length : 0 };
    },
  };
}
