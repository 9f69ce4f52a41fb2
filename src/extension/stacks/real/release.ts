// Reads the releases of a stack on a real swarm, and makes the next one, with the same code as `swarmscope deploy`.
import { delay } from 'es-toolkit/promise';
import type { EngineClient } from '../../../client/engine-client';
import { readSavedStates } from '../../../client/node/deployment-files';
import { readCommit } from '../../../client/node/git/commit';
import { machineName, userName } from '../../../client/node/home';
import { findOldBuilds, readBuilds } from '../../../deploy/builds';
import type { Session } from '../../../deploy/deploy';
import type { History } from '../../../deploy/history';
import { prepareForPlan } from '../../../deploy/plan';
import { findOpenRecord } from '../../../deploy/recording';
import type { FileRelease } from '../../../deploy/release';
import { makeRelease } from '../../../deploy/release';
import type { Problem } from '../../../problems/problem';
import type { RegistryAnswers } from '../../../stack/change/registry';
import { imagesOf } from '../../../stack/change/registry';
import { isSound } from '../../../stack/releases/state';
import { readCluster } from '../../../stack/snapshot/read-swarm';
import type { JudgedPlan } from '../../../trials/plan/plan';
import { t } from '../../../views/model/l10n';
import type { EditorInputs } from '../../analysis/model/request';
import { lendTransport } from '../../thread/lent-transport';
import { trials } from '../../thread/trials';
import type { Deployment } from '../deployment';

export async function readSwarmAndSavedStates(client: EngineClient, stack: string) {
  const [cluster, info] = await Promise.all([readCluster(client), client.system.info()]);
  return { cluster, saved: await readSavedStates(info, stack) };
}

/** Throws while another run is sending the stack. */
export async function readRealStack(client: EngineClient, stack: string) {
  const { cluster, saved } = await readSwarmAndSavedStates(client, stack);
  if (findOpenRecord(cluster, stack, Date))
    throw new Error(t('Another run is sending the stack {0}. Try again in a moment.', stack));

  const unpacked = await trials.run('unpackHistory', cluster, stack, saved);
  const history: History = { ...unpacked.history, cluster, saved: unpacked.movesSaved ? saved : undefined };
  const builds = await readBuilds(client, history.state);
  const clock = { now: Date.now, sleep: delay };
  const session: Session = { client, clock, builds, sender: `${userName()}@${machineName()}` };
  return { history, builds, session };
}

/** A release of a stack's files, with what its plan needs to know. */
export interface NextRelease {
  readonly session: Session;
  readonly release: FileRelease;
  readonly oldBuilds: readonly Problem[];
  /** The running commit, if it comes after that of the files. */
  readonly laterCommits: readonly string[];
}

export async function makeNextRelease(
  deployment: Deployment,
  registry: RegistryAnswers,
  refusedSecrets?: ReadonlySet<string>,
): Promise<NextRelease> {
  const { client, stack, loaded, variables, read, cutVariables = [], prune = false, registryAuth } = deployment;
  const { history, builds, session } = await readRealStack(client, stack);
  const running = history.records.findLast(({ result }) => result !== 'found')?.commit;
  const { commit, laterCommits } = await readCommit(loaded.folder, loaded.folder, running ? [running.hash] : []);

  const loginOf = imagesOf(loaded.config).some(registryAuth) ? registryAuth : undefined;
  const resolveImage = deployment.settings['resolve-image'] ?? 'always';
  const settings = { prune, resolveImage, registry, loginOf, commit, refusedSecrets };
  const release = await makeRelease({ loaded, env: variables.env, read, cutVariables }, history, settings);
  return { session, release, laterCommits, oldBuilds: await findOldBuilds(client, release, settings, builds) };
}

/** The plan judges the very specs that the release sends. */
export function planNextRelease(inputs: EditorInputs, next: NextRelease, urls: readonly string[]): Promise<JudgedPlan> {
  const { session, release, oldBuilds, laterCommits } = next;
  const facts = { prepared: prepareForPlan([release]), commit: release.details.commit, laterCommits };

  const over = new AbortController();
  const transport = lendTransport(session.client.transport, over.signal);
  const real = { transport, unwritten: release.history.unwritten, problems: oldBuilds, urls };
  return trials.run('planRelease', { ...inputs, ...facts }, real).finally(() => over.abort());
}

/** Says so if the last deployment or rollback has stopped half way. */
export function describeHalfWay({ stack, records }: History): string | undefined {
  const newest = records.at(-1);
  const isHalfWay = newest && !isSound(newest) && newest.result !== 'failed';
  return isHalfWay ? t('Release {0} of {1} has stopped half way.', newest.number, stack) : undefined;
}
