// Reads the stated stacks once, makes their releases, and plans those on a copy of the swarm.

import { memoize } from 'es-toolkit/function';
import { userLogins } from '../../client/node/user-logins';
import { emptyLogin } from '../../client/registry-login';
import { findOldBuilds } from '../../deploy/builds';
import { loadForDeployment } from '../../deploy/load/load';
import { addProblems, prepareForPlan } from '../../deploy/plan';
import type { FileRelease, ReleaseSettings } from '../../deploy/release';
import { makeRelease } from '../../deploy/release';
import { imagesOf, resolveImages } from '../../stack/change/registry';
import type { OpenedStack } from '../../stack/project/open';
import { openProject } from '../../stack/project/open';
import { encodeRecord } from '../../stack/releases/record';
import { reportOfRelease } from '../../trials/report/of-release';
import { registriesWithLogin } from '../plans/registries';
import { readCommitFor } from '../plans/releases';
import { projectDisk } from '../project';
import { stackFiles, VariableFiles } from '../stack-files';
import { tryOpened } from '../try-stack';
import { readLogins, readSwarm } from './reading';
import type { ShownRequest } from './request';
import type { Run, Values } from './run';
import { printReport } from './run';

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

/** Prints the plan, and returns the releases in the order in which they can be deployed. */
export async function planReleases(
  run: Run,
  { stacks, inputs, shownPath }: LoadedStacks,
  refusedSecrets: ReadonlySet<string>,
) {
  const { client, values, gate } = run;
  const { histories, builds, session, cluster } = await readSwarm(
    run,
    stacks.map(({ stated }) => stated.name),
  );

  const images = stacks.flatMap(({ files }) => imagesOf(files.loaded.config));
  const withRegistryAuth = values['with-registry-auth'] === true;
  const findLogin = withRegistryAuth ? await readLogins(images) : undefined;
  const resolveImage = values['resolve-image'] ?? 'always';
  const registry = await resolveImages(client, images, (image) => findLogin?.(image));
  const { commit, laterCommits } = await readCommitFor(stacks[0]?.files.loaded.folder ?? '.', cluster);
  const loginOf = findLogin && ((image: string) => findLogin(image) ?? emptyLogin);
  const settings: ReleaseSettings = {
    prune: values.prune === true,
    resolveImage,
    registry,
    loginOf,
    commit,
    refusedSecrets,
  };

  const releases = new Map<string, FileRelease>();
  for (const [at, { stated, files }] of stacks.entries()) {
    const history = histories[at];
    if (history) releases.set(stated.name, await makeRelease(files, history, settings));
  }

  // The rules also have to know the releases that this run records first.
  const unwritten = histories.flatMap((history) => history.unwritten).map((record) => ({ Spec: encodeRecord(record) }));
  const withRecords = { ...cluster, records: [...(cluster.records ?? []), ...unwritten] };
  const opened = { stacks: await openForPlan(stacks), neighbours: [], folders: [], shownPath };
  const {
    plans: tried,
    unread,
    basis,
  } = await tryOpened(
    opened,
    { ...values, gate },
    {
      resolveImage,
      withRegistryAuth,
      commit,
      laterCommits,
      showValues: values['show-values'],
      prepared: prepareForPlan([...releases.values()]),
      askRegistries: async () => ({ registry, logins: await registriesWithLogin(images, userLogins()) }),
    },
    { ...inputs, cluster: withRecords },
  );
  if (unread.length > 0) throw new Error(unread.map(({ stack, error }) => `${stack}: ${error}`).join('\n'));

  const planned = [];
  for (const plan of tried) {
    const release = releases.get(plan.stack);
    if (!release) throw new Error(`the plan has tried ${plan.stack}, which isn't deployed`);
    planned.push({ release, plan: addProblems(plan, await findOldBuilds(client, release, settings, builds), gate) });
  }
  if (planned.length < releases.size) throw new Error('the plan has left out a stack, so nothing was sent');

  const plans = planned.map(({ plan }) => plan);
  printReport(run, reportOfRelease(plans, { basis, isVerbose: values.verbose }));
  return { planned, session };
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
