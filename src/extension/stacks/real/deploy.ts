// Deploys a stack's files to a real swarm, for a user and for a program.
import * as vscode from 'vscode';
import { profileFor } from '../../../api';
import type { DeployRequest, FileProposal, PlanFacts } from '../../../deploy/deploy';
import { deploy, preview } from '../../../deploy/deploy';
import type { Ending } from '../../../deploy/run';
import { hasPassed, toRunSettings } from '../../../deploy/run';
import { describeChoices } from '../../../deploy/trial/choose';
import type { RegistryAnswers } from '../../../stack/change/registry';
import { imagesOf } from '../../../stack/change/registry';
import { scopedName } from '../../../stack/convert/namespace';
import { deploymentChanges } from '../../../trials/run/prepared/changes';
import { editorText } from '../../../views/model/editor-text';
import { t } from '../../../views/model/l10n';
import type { App } from '../../app';
import type { CopyOptions } from '../../commands/forecast-change';
import { lendTransport } from '../../thread/lent-transport';
import { trials } from '../../thread/trials';
import type { Deployment, DeployResult } from '../deployment';
import { askPrune, planInputs } from '../deployment';
import { usesVariables } from '../files';
import { servicesOfStack, throwForProgram } from '../send-deployment';
import { reportWaitIn } from '../trial-progress';
import { describeEnding, endRelease } from './ending';
import { rollBackButton } from './roll-back';
import { describeSettings } from './settings';
import type { Dialog } from './surface';
import { EditorSurface, resumeLater } from './surface';

function toRequest(deployment: Deployment, plan: DeployRequest['plan'], registry?: RegistryAnswers): DeployRequest {
  const { stack, loaded, variables, read, cutVariables = [], prune = false, registryAuth, settings } = deployment;
  return {
    ...toRunSettings(settings, 'ask-always'),
    stacks: new Map([[stack, { loaded, env: variables.env, read, cutVariables }]]),
    prune,
    resolveImage: settings['resolve-image'] ?? 'always',
    loginOf: imagesOf(loaded.config).some(registryAuth) ? registryAuth : undefined,
    failureAction: settings['failure-action'] === 'rollback' ? 'rollback' : 'none',
    registry,
    plan,
  };
}

/** The plan judges the very specs that the release sends. */
function tryRelease(deployment: Deployment, facts: PlanFacts, onWait: CopyOptions['onWait']) {
  const { cluster, registry, signal, unwritten, prepared, commit, laterCommits } = facts;
  const inputs = planInputs(deployment, registry, {
    cluster,
    signal,
    onWait,
    profile: profileFor(cluster.engine ?? ''),
  });

  const over = new AbortController();
  const transport = lendTransport(deployment.client.transport, over.signal);
  const real = { transport, unwritten, urls: deployment.settings.url ?? [] };
  return trials.run('planRelease', { ...inputs, prepared, commit, laterCommits }, real).finally(() => over.abort());
}

/** Returns the plan for a page, and the function for its *Deploy*. Throws if the files make no release. */
export async function planRelease(app: App, deployment: Deployment, registry: RegistryAnswers, copy: CopyOptions) {
  const { client, stack } = deployment;
  const request = toRequest(deployment, async (facts) => [await tryRelease(deployment, facts, copy.onWait)], registry);

  const [proposal] = await preview(request, new EditorSurface(app, client, stack), copy.signal);
  const change = await proposal?.prepare().catch(() => undefined);
  const start = () => deployForUser(app, { ...deployment, prune: request.prune }, registry);
  return { plan: proposal?.plan, resume: change && (() => resumeLater(app, client, change, start)) };
}

const shownPath = (file: vscode.Uri): string =>
  vscode.workspace.workspaceFolders ? vscode.workspace.asRelativePath(file) : file.fsPath;

function makeDialog(app: App, deployment: Deployment, agreed: FileProposal | undefined): Dialog<FileProposal> {
  const { stack, files, loaded, variables, settings } = deployment;
  return {
    question: t('Deploy the stack {0}?', stack),
    button: t('Deploy'),
    agreed,
    again: (shown) => deployForUser(app, deployment, shown?.registry, shown),
    describe({ release: { history, loaded: versioned, versions }, trials = [] }, { steps }) {
      const newest = history.records.at(-1);
      const isHalfWay = newest?.written === 'partly';
      return {
        changes: deploymentChanges(steps, history.cluster, versioned.config, stack, versions),
        notes: [
          t('Files: {0}', files.map(shownPath).join(', ')),
          ...(usesVariables(loaded) ? [variables.title] : []),
          ...describeSettings(settings),
          ...describeChoices(trials).map((line) => editorText(line)),
        ],
        ...(isHalfWay && { warning: t('Release {0} of {1} has stopped half way.', newest.number, stack) }),
      };
    },
  };
}

const toResult = ({ stack, loaded }: Deployment): DeployResult => ({
  stack,
  services: Object.keys(loaded.config.services).map((key) => scopedName(stack, key)),
});

/** Returns once all is sent, or undefined if that doesn't happen. A notification reports the result. */
export async function deployForUser(app: App, given: Deployment, registry?: RegistryAnswers, agreed?: FileProposal) {
  const { client, stack, settings } = given;
  const prune = given.prune ?? (await askPrune(given, await servicesOfStack(client, stack)));
  if (prune === undefined) return undefined;

  const deployment = { ...given, prune };
  const surface = new EditorSurface(app, client, stack, makeDialog(app, deployment, agreed));
  async function plan(facts: PlanFacts) {
    const onWait = reportWaitIn({ report: surface.show });
    const forecast = await surface.forecast(() => tryRelease(deployment, facts, onWait), facts.signal);
    return forecast && [forecast];
  }

  const running = deploy(toRequest(deployment, plan, registry), surface).then(([ending]) => ending);
  const applied = await surface.follow(running, (ending) => {
    if (ending.applied?.sent.length && !hasPassed(ending)) void deployment.onSent();
    endRelease(app, ending, rollBackButton(app, client, settings, ending));
  });

  if (applied) await deployment.onSent();
  return applied && toResult(deployment);
}

/** Deploys without a plan or a question. Throws unless all was sent, and with `waits`, unless the stack is well. */
export async function deployForProgram(app: App, deployment: Deployment, waits: boolean): Promise<DeployResult> {
  const { client, stack } = deployment;
  const request = { ...toRequest(deployment, async () => undefined), consent: 'given', detaches: !waits } as const;
  const endings = await deploy(request, new EditorSurface(app, client, stack));
  const ending: Ending = endings[0] ?? { stack, outcome: 'declined' };

  const { outcome, applied, error } = ending;
  if (outcome === 'stopped' && error) throw error;
  if (outcome === 'stopped' && applied?.failed.length) throwForProgram(app, applied);
  if (!hasPassed(ending) || (waits && outcome === 'abandoned')) throw new Error(describeEnding(app, ending));
  return toResult(deployment);
}
