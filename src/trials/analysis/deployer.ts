// Lets a trial deploy a stack as its deployer would. `swarmscope deploy` rolls edited files out, and Docker refuses them.
import { specsByName } from '../../stack/releases/state';
import { chooseVersions, readAsVersions, withVersions } from '../../stack/releases/versions';
import type { CompleteStack } from '../complete/fitting/complete-stack';
import type { RequestWithTrial } from './complete';
import { isOwnDeployment } from './own-deployment';
import type { ReadStack } from './read-stacks';
import { findShellEffects } from './shell-effects';

export async function followDeployer(read: ReadStack, complete: CompleteStack, request: RequestWithTrial) {
  const { opened, stack } = read;
  const { cluster, files, trial } = request;
  const prepared = trial.prepared?.get(stack);
  const isOwn = isOwnDeployment(read, request);

  const needsVersions = isOwn && cluster?.services && !prepared;
  const versions = needsVersions ? await chooseVersions({ ...complete, stack, cluster }) : (prepared?.versions ?? []);
  const prune = prepared?.prune ?? trial.prune ?? (opened.prunes || undefined);
  const origins = cluster?.records && !trial.state ? files.originsOf?.(opened) : undefined;
  return {
    ...complete,
    origins,
    shellEffects: origins && (await findShellEffects(read, complete.loaded, origins)),
    missingVariables: opened.missingVariables?.map(files.shownPath ?? String),
    ...(prune !== undefined && { prune }),
    loaded: withVersions(complete.loaded, versions),
    read: readAsVersions(complete.read, complete.loaded, versions),
    isOwnDeployment: isOwn,
    versions,
    preparedSpecs: prepared && specsByName(prepared.specs),
    cutVariables: prepared?.cutVariables ?? [...(files.cutVariablesOf?.(opened) ?? []), ...(read.cutVariables ?? [])],
  };
}
