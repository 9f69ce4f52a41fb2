// Reads the stated stacks once, and tries their releases on a copy of the swarm.

import { memoize } from 'es-toolkit/function';
import { userLogins } from '../../client/node/user-logins';
import { emptyLogin } from '../../client/registry-login';
import type { DeployRequest, PlanFacts } from '../../deploy/deploy';
import { loadForDeployment } from '../../deploy/load/load';
import { withUnwritten } from '../../deploy/plan';
import { readLogins } from '../../deploy/session';
import { imagesOf } from '../../stack/change/registry';
import type { OpenedStack } from '../../stack/project/open';
import { openProject } from '../../stack/project/open';
import { registriesWithLogin } from '../plans/registries';
import { projectDisk } from '../project';
import { stackFiles, VariableFiles } from '../stack-files';
import { tryOpened } from '../try-stack';
import type { ShownRequest } from './request';
import type { Run, Values } from './run';
import { canAsk } from './run';

/** Throws if a file can't be read. */
export async function loadStacks({ stacks, shownPath }: ShownRequest, values: Values) {
  const from = { ...stackFiles.from({}), read: memoize(stackFiles.read) };
  const variables = new VariableFiles(values);

  const loaded = [];
  for (const stated of stacks) {
    const env = variables.valuesOf(stated);
    const files = await loadForDeployment(stated.files.map(shownPath), { ...from, env });
    loaded.push({ stated, files: { ...files, cutVariables: [...files.cutVariables, ...variables.cutOf(stated)] } });
  }
  return { stacks: loaded, inputs: { ...from, variables }, shownPath };
}

export type LoadedStacks = Awaited<ReturnType<typeof loadStacks>>;

export async function makeDeployRequest(run: Run, { stacks, inputs, shownPath }: LoadedStacks): Promise<DeployRequest> {
  const { values, gate } = run;
  const images = stacks.flatMap(({ files }) => imagesOf(files.loaded.config));
  const withRegistryAuth = values['with-registry-auth'] === true;
  const findLogin = withRegistryAuth ? await readLogins(images) : undefined;
  const resolveImage = values['resolve-image'] ?? 'always';

  async function plan({ cluster, unwritten, prepared, registry, commit, laterCommits }: PlanFacts) {
    const open = await openForPlan(stacks.filter(({ stated }) => prepared.has(stated.name)));
    const askRegistries = async () => ({ registry, logins: await registriesWithLogin(images, userLogins()) });
    const showValues = values['show-values'];

    const { plans, unread, basis } = await tryOpened(
      { stacks: open, neighbours: [], folders: [], shownPath },
      { ...values, gate },
      { resolveImage, withRegistryAuth, commit, laterCommits, showValues, prepared, askRegistries },
      { ...inputs, cluster: withUnwritten(cluster, unwritten) },
    );
    if (unread.length > 0) throw new Error(unread.map(({ stack, error }) => `${stack}: ${error}`).join('\n'));

    run.basis = basis;
    return plans;
  }

  return {
    ...run.settings,
    stacks: new Map(stacks.map(({ stated, files }) => [stated.name, files])),
    prune: values.prune === true,
    resolveImage,
    loginOf: findLogin && ((image) => findLogin(image) ?? emptyLogin),
    failureAction: values['failure-action'] === 'rollback' ? 'rollback' : canAsk(values) ? 'offer' : 'none',
    plan,
  };
}

/** The plan judges exactly the stated stacks. It may learn about their images from the project's Dockerfiles. */
async function openForPlan(stacks: LoadedStacks['stacks']): Promise<OpenedStack[]> {
  const [first] = stacks;
  const found = first && (await openProject({ exactFiles: first.stated.files, name: first.stated.name }, projectDisk));
  const evidence = { level: 'stated', source: 'argument', isVerbatim: true } as const;

  return stacks.map(({ stated }) => ({
    ...stated,
    evidence,
    project: found?.stacks[0]?.project,
    isNamed: true,
    isExact: true,
  }));
}
