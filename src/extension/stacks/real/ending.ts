// Says how a deployment or a rollback on a real swarm has ended.
import * as vscode from 'vscode';
import { listRecords } from '../../../deploy/recording';
import { shownText } from '../../../formats/credentials';
import { shortList } from '../../../observation/swarm-problem';
import { stops } from '../../../problems/judgement';
import { releaseLabel } from '../../../stack/releases/labels';
import { describeRecord } from '../../../stack/releases/words';
import { editorText } from '../../../views/model/editor-text';
import { t } from '../../../views/model/l10n';
import type { App } from '../../app';
import { isCancelled, isComplete, stoppedText } from '../../commands/change-texts';
import type { Button } from '../../ui/buttons';
import { notifyWithButtons } from '../../ui/buttons';
import { logsButton } from '../../ui/convergence';
import type { Look } from '../../ui/ending';
import { endCommand } from '../../ui/ending';
import type { Severity } from '../../ui/notify';
import type { ReleaseChange, SentRelease } from './send';

/** The first sentence for each outcome. */
export interface Headlines {
  readonly well: string;
  readonly failed: string;
  readonly stopped: string;
}

const findingsOf = ({ awaited }: SentRelease) => (typeof awaited === 'object' ? awaited.findings : []);

/** Names the worst problem with its evidence and its fix, and the services that have another one. */
function describeFailure(sent: SentRelease): string[] {
  const [first, ...others] = findingsOf(sent).filter(stops);
  if (!first) return [];

  const [evidence] = first.problem.evidence;
  const names = others.flatMap(({ services = [] }) => services).filter((name) => !first.services?.includes(name));
  return [
    ...[first.message, evidence ?? [], first.fix ?? []].flat().map((message) => endSentence(editorText(message))),
    ...(names.length > 0 ? [t('These services are failing too: {0}.', shortList([...new Set(names)]))] : []),
  ];
}

const openEnd = /[^.!?\u3002]$/;
const endSentence = (text: string): string => text.replace(openEnd, '$&.');

function describeUnchecked({ awaited }: SentRelease): string[] {
  if (typeof awaited === 'string') return [endSentence(shownText(awaited))];

  const [first] =
    awaited?.outcome === 'unchecked' ? [...awaited.findings.map(({ message }) => message), ...awaited.unchecked] : [];
  return [first ? editorText(first) : t('The swarm can’t be read.')];
}

export function describeEnding(app: App, stack: string, sent: SentRelease, headlines: Headlines) {
  const { outcome, applied, replaced } = sent;
  const partly = applied && !isComplete(applied) ? [stoppedText(app, applied)] : [];
  const ending = (severity: Severity, ...sentences: string[]) => ({
    severity,
    text: [...sentences, ...partly].join(' '),
  });

  switch (outcome) {
    case 'well':
    case 'unchanged':
      return ending('information', headlines.well);
    case 'failed':
      return ending('error', headlines.failed, ...describeFailure(sent));
    case 'stopped':
      return ending(applied && isCancelled(applied) ? 'information' : 'error', headlines.stopped);
    case 'abandoned':
      return partly.length > 0
        ? ending('information', headlines.stopped)
        : ending(
            'information',
            t('The change to {0} is sent, and the swarm goes on. Its result wasn’t awaited.', stack),
          );
    case 'unchecked':
      return ending('warning', t('The result of the change to {0} is unknown.', stack), ...describeUnchecked(sent));
    case 'replaced': {
      const who = replaced?.by ? editorText(describeRecord(replaced.by)) : t('another client');
      const services = shortList(replaced?.services ?? []);
      return ending(
        'warning',
        t('Your change to {0} was replaced by {1}, which has changed {2}.', stack, who, services),
      );
    }
  }
}

/** Returns the look that finds no later release than this one. */
const isNewest =
  (stack: string, number: number): Look =>
  async (client) =>
    (await listRecords(client, stack)).every(({ Spec }) => Number(Spec.Labels?.[releaseLabel]) <= number);

export const releasesButton = (stack: string): Button => ({
  label: t('Show Releases'),
  run: () => vscode.commands.executeCommand('swarmscope.showReleases', { stack, asks: true }),
});

/** Shows the last notification. Without `takeBack`, it leads to the list of releases. */
export function endRelease(
  app: App,
  change: ReleaseChange,
  sent: SentRelease,
  headlines: Headlines,
  takeBack?: Button,
) {
  const { stack, records } = change.release.history;
  const { severity, text } = describeEnding(app, stack, sent, headlines);
  app.log[severity === 'information' ? 'info' : 'warn'](text);

  const connections = findingsOf(sent).flatMap(({ problem }) => problem.connections ?? []);
  app.connections.showLogged(connections.filter(({ result }) => result === 'fails'));

  const culprit = app.model.objects.services.get(findingsOf(sent).find(stops)?.problem.subject.id ?? '');
  const diagnose = { label: t('Diagnose'), run: () => vscode.commands.executeCommand('swarmscope.diagnose') };
  const look = sent.outcome === 'failed' && ((culprit && logsButton(app, culprit)) || diagnose);
  const buttons = [look, takeBack ?? releasesButton(stack)];

  // Only a success needs the swarm's word once more. The other endings may come from a swarm that doesn't answer.
  if (sent.outcome !== 'well' && sent.outcome !== 'unchanged') notifyWithButtons(app.log, severity, text, buttons);
  else endCommand(app, { text, buttons, isTrue: isNewest(stack, (sent.record ?? records.at(-1))?.number ?? 0) });
}
