// Reads what the project in the current folder silences, for the commands that read a running swarm.
import { messageOf } from '../api/errors';
import type { ClusterView } from '../stack/checks';
import { repositoryOf } from '../stack/project/disk';
import { openProject } from '../stack/project/open';
import { SearchLimitError } from '../stack/project/search';
import type { SilenceTest } from '../trials/analysis/project-silences';
import { readSilences } from '../trials/analysis/project-silences';
import { machineFiles } from './open';
import { projectDisk, shownPath } from './project';
import { variablesOf } from './stack-files';
import { printError } from './usage';

const yamlFile = /\.ya?ml$/i;
const silencesNothing: SilenceTest = async () => false;

/** `doctor` runs anywhere, so it searches only a repository or a folder with YAML files, and survives their mistakes. */
export async function readProjectSilences(name: string | undefined, cluster?: ClusterView): Promise<SilenceTest> {
  try {
    const folder = process.cwd();
    const hasYaml = (await projectDisk.list(folder)).some((entry) => yamlFile.test(entry.name));
    if (!hasYaml && (await repositoryOf(folder, projectDisk)) === undefined) return silencesNothing;

    const opened = await openProject({ folders: [folder], name }, projectDisk);
    return await readSilences(opened, { files: machineFiles(variablesOf({}), { shownPath }), cluster });
  } catch (error) {
    if (!(error instanceof SearchLimitError))
      printError(`the project in this folder can't be read, so it silences nothing: ${messageOf(error)}`);
    return silencesNothing;
  }
}
