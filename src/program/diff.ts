import path from 'node:path';
import { loadForDeployment } from '../deploy/load/load';
import { english } from '../formats/message';
import { escapeCiCommands, formatJson, oneLine } from '../formats/one-line';
import { beforeDeploy } from '../stack';
import { withFileValues } from '../stack/change/file-values';
import { compareStack } from '../stack/compare/compare-stack';
import { diffText } from '../stack/compare/diff-text';
import { guessName } from '../stack/project/stated-names';
import { chooseVersions, withVersions } from '../stack/releases/versions';
import { readCluster } from '../stack/snapshot/read-swarm';
import { isOwnDeployment } from '../trials/analysis/own-deployment';
import { shownRefusal } from '../trials/plan/credentials';
import { variablesCausingRefusal } from '../trials/plan/unset-variables';
import { readStatedContexts } from './choose-swarm';
import { clusterOf } from './chosen-cluster';
import { openOneStack } from './open';
import { printHelp } from './options/help';
import { readCommandLine } from './options/read';
import { OutsideFiles } from './outside-files';
import { projectDisk } from './project';
import { withSwarm } from './real-swarm';
import { stackFiles, variablesOf, withProjectVariables } from './stack-files';
import { catchFailure, printError } from './usage';

export async function diff(args: readonly string[]): Promise<number> {
  const { values, positionals } = readCommandLine('diff', args);
  if (values.help) return printHelp('diff');

  return catchFailure(async () => {
    const { own, shownPath } = await openOneStack('diff', values, positionals);
    const { name: stack, variables, project } = own;
    const files = own.files.map(shownPath);
    const given = withProjectVariables(variablesOf(values), variables);
    const outside = new OutsideFiles(values);
    const deployable = await loadForDeployment(files, { ...stackFiles.from(given), read: outside.read });
    const { loaded: written, env } = deployable;
    const read = { stacks: [{ loaded: written, stack, env }], project };
    const { refusal } = beforeDeploy(written);
    if (refusal !== undefined) {
      const cause = await variablesCausingRefusal(refusal, written, env);
      const shown = values['show-values'] ? refusal : await outside.hiddenIn(shownRefusal(refusal), read);
      throw new Error(shown + (cause ? `\n${english(cause)}` : ''));
    }
    const statedContexts = await readStatedContexts(path.dirname(own.files[0]), 'read');
    const cluster = (await clusterOf(values)) ?? (await withSwarm({ statedContexts }, readCluster));
    const name = stack ?? (await guessName(written, own, projectDisk));
    const isOwn = isOwnDeployment({ opened: own, stack: name }, { cluster });
    const loaded = withVersions(written, isOwn ? await chooseVersions({ ...deployable, stack: name, cluster }) : []);
    const compared = compareStack(cluster, loaded.config, name, values['show-values']);
    const changes = await outside.hiddenIn(compared, { ...read, known: cluster });
    const notChecked = [...withFileValues(cluster, { loaded, stack: name }).hidden].map(
      ([service, names]) => `whether ${names} of ${service} changes: the snapshot has no value of it`,
    );

    if (values.format === 'json') process.stdout.write(formatJson({ stack: name, changes, notChecked }));
    else process.stdout.write(escapeCiCommands(diffText(changes, loaded).split('\n').map(oneLine).join('\n')));
    for (const text of notChecked) printError(oneLine(`not checked: ${text}`));
    if (changes.length > 0) return 1;
    return notChecked.length > 0 ? 2 : 0;
  });
}
