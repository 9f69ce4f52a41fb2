import path from 'node:path';
import { isEqual } from 'es-toolkit/predicate';
import * as vscode from 'vscode';
import type { ProfileName } from '../../api';
import { profileFor } from '../../api';
import { EngineClient } from '../../client/engine-client';
import type { DockerContext } from '../../client/node/docker-contexts';
import { listDockerContexts } from '../../client/node/docker-contexts';
import { ReadOnlyTransport } from '../../client/read-only-transport';
import { disk } from '../../client/user-files/node/disk';
import { decodeStrictText, decodeTextFile } from '../../formats/text';
import { stackOf } from '../../observation/observation';
import type { RegistryAnswers } from '../../stack/change/registry';
import { queryRegistries } from '../../stack/change/registry';
import type { ClusterView } from '../../stack/checks';
import { readCluster as readDescription } from '../../stack/checks';
import type { ComposeConfig } from '../../stack/compose/types';
import { readCluster } from '../../stack/snapshot/read-swarm';
import { readClusterForTrial } from '../../trials/connections/manager/read';
import { t } from '../../views/model/l10n';
import type { App } from '../app';
import { openReal } from '../cluster/real';
import { workspaceProjects } from '../stack-files/projects';
import type { SwarmIdentity } from '../stack-files/variables';
import { currentSwarm, realSwarmIdentity, simulationIdentity } from '../stack-files/variables';
import { trials } from '../thread/trials';
import type { ChosenStack } from './choose-stack';
import { readerFor } from './files';

/** The cluster to plan against: the active one, a Docker context's, a saved snapshot, or one that runs a commit. */
type Choice = { readonly kind: 'shown' } | { readonly kind: 'context' | 'file' | 'commit'; readonly name: string };

export interface PlanCluster {
  /** The display name; undefined for the active cluster. */
  readonly name?: string;
  /** The swarm whose variables the plan uses. */
  readonly swarm: SwarmIdentity;
  readonly cluster: ClusterView;
  /** The Git revision that stands for the swarm. `cluster` is empty then. */
  readonly base?: string;
  /** The saved snapshot that `cluster` was read from. */
  readonly snapshot?: { readonly file: vscode.Uri; readonly text: string };
  readonly profile?: ProfileName;
  /** The cluster's full internal state, which only a simulation has. */
  readonly state?: readonly string[];
  /** Queries the registries through a Docker context's swarm, without sending a login. */
  readonly ask?: (config: ComposeConfig) => Promise<RegistryAnswers>;
}

const key = 'swarmscope.planCluster';
const lastCommit = 'HEAD';

/** Prompts for the cluster that this workspace's plans use. Returns undefined if the user cancels. */
export async function choosePlanCluster(app: App, stackFile?: vscode.Uri): Promise<Choice | undefined> {
  const { workspaceState } = app.context;
  const contexts = await runningContexts();
  const clusters = (await workspaceProjects()).flatMap(
    ({ uri, project }) => (uri.scheme === 'file' && project.cluster) || [],
  );
  const bases = await findBases(stackFile);
  const known = readChoice(app);
  const item = (icon: string, label: string, choice: Choice | 'open', detail?: string) => ({
    label: `$(${icon}) ${label}`,
    description: isEqual(known, choice) ? t('current') : '',
    choice,
    ...(detail === undefined ? {} : { detail }),
  });
  const picked = await vscode.window.showQuickPick(
    [
      item('server-environment', t('The current swarm'), { kind: 'shown' }),
      ...bases.map((name) =>
        item(
          name === lastCommit ? 'git-commit' : 'git-branch',
          name === lastCommit ? t('The last commit') : t('The branch {0}', name),
          { kind: 'commit', name },
          t('Shows only the problems that your changes bring in'),
        ),
      ),
      ...clusters.map((name) =>
        item(
          'repo',
          t('The swarm described in swarmscope.yml'),
          { kind: 'file', name },
          vscode.workspace.asRelativePath(name),
        ),
      ),
      ...contexts.map(({ name, endpoint }) => item('plug', name, { kind: 'context', name }, endpoint.host)),
      item('file', t('A saved snapshot…'), 'open', t('A JSON or YAML file that describes a swarm')),
    ],
    {
      title: t('Choose the swarm to plan deployments for'),
      placeHolder: t('Swarmscope remembers your choice for this workspace. A plan never changes a real swarm.'),
    },
  );
  if (!picked) return undefined;
  let { choice } = picked;
  if (choice === 'open') {
    const filters = { [t('Swarm snapshot or description')]: ['json', 'yml', 'yaml'] };
    const [file] = (await vscode.window.showOpenDialog({ title: t('Choose a snapshot'), filters })) ?? [];
    if (!file) return undefined;
    choice = { kind: 'file', name: file.fsPath };
  }
  await workspaceState.update(key, choice);
  return choice;
}

/**
 * Returns the chosen cluster. Without a choice or a real swarm, a stack that doesn't run is compared with the last
 * commit. Otherwise the user is prompted once per workspace.
 */
export async function planCluster(app: App, asks: boolean, chosen: ChosenStack): Promise<PlanCluster | undefined> {
  if (!asks) return activeCluster(app, chosen);

  let choice = readChoice(app);
  if (choice?.kind === 'commit' && !(await findBases(chosen.file)).includes(choice.name)) choice = undefined;
  if (!choice && app.real === undefined) {
    const isRunning = (await app.client.services.list()).some((service) => stackOf(service) === chosen.stack);
    const [name] = isRunning ? [] : await findBases(chosen.file);
    choice = name ? { kind: 'commit', name } : await choosePlanCluster(app, chosen.file);
    if (!choice) return undefined;
  }
  if (!choice || choice.kind === 'shown') return activeCluster(app, chosen);

  const { name } = choice;
  if (choice.kind === 'commit')
    return {
      name: name === lastCommit ? t('the last commit') : name,
      base: name,
      swarm: simulationIdentity,
      cluster: {},
    };
  if (choice.kind === 'file') {
    const file = vscode.Uri.file(name);
    const bytes = await readerFor(file)(name);
    const swarm = { key: `snapshot ${name}`, name: path.basename(name) };
    return {
      name: swarm.name,
      swarm,
      cluster: readDescription(decodeStrictText(bytes)),
      snapshot: { file, text: decodeTextFile(bytes) },
    };
  }
  const context = (await listDockerContexts()).find((candidate) => candidate.name === name);
  if (!context)
    throw new Error(t('The Docker context {0} doesn’t exist any more. Choose another swarm for plans.', name));
  const withReadOnlyClient = async <T>(act: (client: EngineClient) => Promise<T>): Promise<T> => {
    await using open = await openReal({ label: name, endpoint: context.endpoint });
    const client = new EngineClient(new ReadOnlyTransport(open.transportFor()));
    client.engines = open.engines;
    return await act(client);
  };
  const cluster = await withReadOnlyClient((client) => readClusterForTrial(client, [chosen.stack]));
  return {
    name,
    swarm: realSwarmIdentity(name),
    cluster,
    profile: profileFor(cluster.engine),
    ask: (config) => withReadOnlyClient((client) => queryRegistries(client, config, cluster)),
  };
}

/** A repository's settings can make Git start programs, so Git runs only in a trusted workspace. */
async function findBases(file: vscode.Uri | undefined): Promise<string[]> {
  const folder = file ? vscode.Uri.joinPath(file, '..') : vscode.workspace.workspaceFolders?.[0]?.uri;
  if (!vscode.workspace.isTrusted || folder?.scheme !== 'file') return [];

  const workspaceFolder = vscode.workspace.getWorkspaceFolder(folder)?.uri.fsPath;
  return trials.run('listBases', { folder: folder.fsPath, workspaceFolder });
}

async function activeCluster(app: App, chosen: ChosenStack): Promise<PlanCluster> {
  const { client, real } = app;
  const swarm = currentSwarm(app);
  // An exact copy of a simulated swarm has the manager's files itself.
  const cluster = await (real === undefined ? readCluster(client) : readClusterForTrial(client, [chosen.stack]));
  const profile = profileFor(cluster.engine);
  if (real === undefined) return { swarm, cluster, profile, state: await client.lab.state() };
  return { swarm, cluster, profile };
}

function readChoice(app: App): Choice | undefined {
  const { kind, name } = app.context.workspaceState.get<{ kind?: unknown; name?: unknown }>(key) ?? {};
  if (kind === 'shown') return { kind };
  return (kind === 'context' || kind === 'file' || kind === 'commit') && typeof name === 'string'
    ? { kind, name }
    : undefined;
}

/** Returns the Docker contexts that Swarmscope didn't create, except those whose socket is missing. */
async function runningContexts(): Promise<DockerContext[]> {
  const contexts = (await listDockerContexts()).filter(({ ours }) => !ours);
  return contexts.filter(({ endpoint: { host } }) => !host.startsWith('unix://') || disk.exists(host.slice(7)));
}
