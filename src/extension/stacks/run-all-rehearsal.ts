// Tries the stacks of *Run All Stacks* as a plan does, and offers the plan's version of Docker if that matters.

import * as vscode from 'vscode';
import type { Node, ProfileName } from '../../api';
import { shortList } from '../../observation/swarm-problem';
import { t } from '../../views/model/l10n';
import { editorInputs, sourcesOf } from '../analysis/inputs';
import type { App } from '../app';
import { setting } from '../cluster/settings';
import type { Rehearsal } from '../preview/model/rehearse';
import type { StackDocuments } from '../stack-files/documents';
import { trials } from '../thread/trials';
import { notifyProgress } from '../ui/notify';
import type { ChosenStack } from './choose-stack';
import { reportWaitIn } from './trial-progress';

export interface RehearsedStacks extends Rehearsal {
  /** The stacks that fare differently on the swarm's version of Docker. */
  readonly differing: readonly string[];
}

/** With `swarmProfile`, it also compares the versions. Returns undefined if the user cancels. */
export async function rehearseStacks(
  documents: StackDocuments,
  chosen: readonly ChosenStack[],
  swarmProfile: ProfileName | undefined,
): Promise<RehearsedStacks | undefined> {
  const file = chosen[0]?.file;
  if (!file) return undefined;

  return notifyProgress(
    { title: t('Trying the stacks on a copy'), cancellable: true, delay: 500 },
    async (progress, signal) => {
      const sources = await sourcesOf(documents, chosen);
      const inputs = { ...editorInputs(sources, file, signal), onWait: reportWaitIn(progress) };
      const planned = await trials.run('rehearse', inputs);
      const isOther = swarmProfile !== undefined && swarmProfile !== planned.profile && !signal.aborted;
      const here = isOther ? await trials.run('rehearse', { ...inputs, profile: swarmProfile }) : planned;
      return signal.aborted ? undefined : { ...planned, differing: differingStacks(planned, here) };
    },
  );
}

function differingStacks(one: Rehearsal, other: Rehearsal): string[] {
  const stacks = new Set([...one.faults.keys(), ...other.faults.keys()]);
  return [...stacks].filter((stack) => one.faults.get(stack) !== other.faults.get(stack)).sort();
}

/** Returns true if a new swarm would lack nothing that the user has made. */
async function isUntouched({ model, client, session }: App): Promise<boolean> {
  const { services, networks, nodes, containers } = model.objects;
  const isUsual = ({ Spec, Status }: Node) =>
    Spec.Availability === 'active' && Status.State === 'ready' && Object.keys(Spec.Labels ?? {}).length === 0;

  if (!model.simulated || session.guest || services.size + containers.size > 0) return false;
  if (networks.values().some(({ Scope, Ingress }) => Scope === 'swarm' && !Ingress)) return false;
  if (nodes.size !== setting('nodes') || !nodes.values().every(isUsual)) return false;

  const lists = await Promise.all([client.secrets.list(), client.configs.list(), client.lab.faults()]);
  return lists.every((list) => list.length === 0);
}

/**
 * Returns the version of Docker to run on, or undefined on *Cancel*. An untouched swarm makes way for one with the
 * plan's version. Another one stays, unless that matters and the user prefers a new swarm.
 */
export async function chooseVersion(
  app: App,
  rehearsed: RehearsedStacks,
  swarmProfile: ProfileName,
): Promise<ProfileName | undefined> {
  if (rehearsed.profile === swarmProfile) return swarmProfile;

  let version: ProfileName | undefined = swarmProfile;
  if (await isUntouched(app)) version = rehearsed.profile;
  else if (rehearsed.differing.length > 0) version = await askVersion(app, rehearsed, swarmProfile);

  if (version === rehearsed.profile) await app.startOver(version);
  return version;
}

async function askVersion(
  app: App,
  { profile, differing }: RehearsedStacks,
  swarmProfile: ProfileName,
): Promise<ProfileName | undefined> {
  const message = t(
    'Your simulated swarm runs Docker {0}, but the preview and plans use Docker {1}. These stacks fare differently there: {2}.',
    swarmProfile,
    profile,
    shortList(differing),
  );
  const detail = [
    t('Switching starts a new swarm.'),
    setting('saveCluster') && !app.session.guest
      ? t('Your current swarm is kept. You can return to it from the timeline.')
      : t('This deletes all services, networks and nodes of the simulated swarm. You can’t undo it.'),
  ].join(' ');

  const stay = t('Run on Docker {0}', swarmProfile);
  const change = t('Switch to Docker {0}', profile);
  const answer = await vscode.window.showWarningMessage(message, { modal: true, detail }, stay, change);
  if (answer === change) return profile;

  return answer === stay ? swarmProfile : undefined;
}
