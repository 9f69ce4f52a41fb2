// Reads what the project in the current folder states and silences, for the commands that read a running swarm.
import { messageOf } from '../api/errors';
import type { ClusterView } from '../stack/checks';
import { repositoryOf } from '../stack/project/disk';
import { openProject } from '../stack/project/open';
import { SearchLimitError } from '../stack/project/search';
import type { SilenceTest } from '../trials/analysis/project-silences';
import { readSilences } from '../trials/analysis/project-silences';
import { machineFiles, readStatedSwarm } from './open';
import { projectDisk, shownPath } from './project';
import type { SwarmLocation } from './real-swarm';
import { variablesOf } from './stack-files';
import { printError, UsageError } from './usage';

const yamlFile = /\.ya?ml$/i;
const silencesNothing: SilenceTest = async () => false;

interface WaitValues extends SwarmLocation {
  readonly url?: readonly string[] | undefined;
}

/** Returns the stack and the sites of `doctor --wait`. The project file gives those that the arguments don't. */
export async function readWaitTarget({ context, host, url }: WaitValues, name: string | undefined) {
  const swarm = await readStatedSwarm({ context, host }, []).catch((error: unknown) => {
    if (name === undefined) throw error;
    if (url === undefined) printError(`no site of the project is asked: ${messageOf(error)}`);
  });
  const listed = swarm?.stacks.map((stack) => stack.name) ?? [];

  const stack = name ?? (listed.length === 1 ? listed[0] : undefined);
  const choice = listed.length > 0 ? `: ${listed.join(', ')}` : '';
  if (stack === undefined) throw new UsageError(`--wait needs the name of a stack${choice}`);
  return { stack, urls: url ?? swarm?.settings.url ?? [] };
}

/** `doctor` runs anywhere, so it searches only a repository or a folder with YAML files, and survives their mistakes. */
export async function readProjectSilences(
  name: string | undefined,
  { context, host }: SwarmLocation,
  cluster?: ClusterView,
): Promise<SilenceTest> {
  try {
    const folder = process.cwd();
    const hasYaml = (await projectDisk.list(folder)).some((entry) => yamlFile.test(entry.name));
    if (!hasYaml && (await repositoryOf(folder, projectDisk)) === undefined) return silencesNothing;

    // A stack or a swarm that the project doesn't know is no mistake here.
    const swarm = await readStatedSwarm({ context, host }, []).catch(() => undefined);
    const opened = await openProject({ folders: [folder], name, swarm: swarm?.name }, projectDisk);
    return await readSilences(opened, { files: machineFiles(variablesOf({}), { shownPath }), cluster });
  } catch (error) {
    if (!(error instanceof SearchLimitError))
      printError(`the project in this folder can't be read, so it silences nothing: ${messageOf(error)}`);
    return silencesNothing;
  }
}
