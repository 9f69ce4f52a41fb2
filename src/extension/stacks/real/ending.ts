// Says how a deployment or a rollback on a real swarm has ended.
import * as vscode from 'vscode';
import { messageOf } from '../../../api/errors';
import { describeBill } from '../../../deploy/bill';
import { listRecords } from '../../../deploy/ownership';
import type { Ending } from '../../../deploy/run';
import { hasPassed } from '../../../deploy/run';
import { describeOutcome } from '../../../deploy/words';
import { shownText } from '../../../formats/credentials';
import { shortList } from '../../../observation/swarm-problem';
import { stops } from '../../../problems/judgement';
import { releaseLabel } from '../../../stack/releases/labels';
import { editorText } from '../../../views/model/editor-text';
import { t } from '../../../views/model/l10n';
import type { App } from '../../app';
import { isCancelled, isComplete, stoppedText, throwUnlessSent } from '../../commands/change-texts';
import type { Button } from '../../ui/buttons';
import { notifyWithButtons } from '../../ui/buttons';
import { logsButton } from '../../ui/convergence';
import type { Look } from '../../ui/ending';
import { endCommand } from '../../ui/ending';
import type { Severity } from '../../ui/notify';

const findingsOf = ({ judged }: Ending) => judged?.findings ?? [];

/** Names the worst problem with its evidence and its fix, and the services that have another one. */
function describeFailure(ending: Ending): string[] {
  const [first, ...others] = findingsOf(ending).filter(stops);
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

function describeUnchecked({ judged }: Ending): string {
  const first = judged?.status === 2 ? (judged.findings[0]?.message ?? judged.unchecked[0]) : undefined;
  return first ? editorText(first) : t('The swarm can’t be read.');
}

export function describeEnding(app: App, ending: Ending): string {
  const { outcome, applied, reason, error, plan, rollback } = ending;
  const harm = outcome === 'refused' && plan?.judgements.find(stops);
  const isExplained = outcome === 'refused' || outcome === 'replaced' || outcome === 'abandoned';

  const sentences = [
    editorText(describeOutcome(ending)),
    ...(outcome === 'failed' ? describeFailure(ending) : []),
    harm && editorText(harm.message),
    reason && !isExplained && editorText(reason),
    error && !isExplained ? shownText(messageOf(error)) : outcome === 'unchecked' && describeUnchecked(ending),
    applied && !isComplete(applied) && stoppedText(app, applied),
    ...(ending.bill ? describeBill(ending.bill) : []).map((line) => editorText(line)),
    rollback && describeEnding(app, rollback),
  ];
  return sentences.flatMap((text) => (text ? endSentence(text) : [])).join(' ');
}

function severityOf(ending: Ending): Severity {
  const { outcome, applied, reason, error } = ending;
  if (outcome === 'unchecked' || outcome === 'replaced') return 'warning';

  const isCancel =
    outcome === 'abandoned' || (outcome === 'stopped' && !reason && !error && applied && isCancelled(applied));
  return hasPassed(ending) || isCancel ? 'information' : 'error';
}

/** Returns the look that finds no later release than this one. */
const isNewest =
  (stack: string, number: number): Look =>
  async (client) =>
    (await listRecords(client, stack)).every(({ Spec }) => Number(Spec.Labels?.[releaseLabel]) <= number);

/** Shows the last notification. Without `takeBack`, it leads to the list of releases. Throws if the run couldn't begin. */
export function endRelease(app: App, ending: Ending, takeBack?: Button): void {
  const { stack, outcome, applied, record, error } = ending;
  if (outcome === 'declined') return;
  if (error && !applied) throw error;
  if (applied && !record) throwUnlessSent(app, applied);

  const severity = severityOf(ending);
  const text = describeEnding(app, ending);
  app.log[severity === 'information' ? 'info' : 'warn'](text);

  const connections = findingsOf(ending).flatMap(({ problem }) => problem.connections ?? []);
  app.connections.showLogged(connections.filter(({ result }) => result === 'fails'));

  const run = (command: string, argument?: object) => () => vscode.commands.executeCommand(command, argument);
  const culprit = app.model.objects.services.get(findingsOf(ending).find(stops)?.problem.subject.id ?? '');
  const diagnose = { label: t('Diagnose'), run: run('swarmscope.diagnose') };
  const releases = { label: t('Show Releases'), run: run('swarmscope.showReleases', { stack, asks: true }) };
  const buttons = [outcome === 'failed' && ((culprit && logsButton(app, culprit)) || diagnose), takeBack ?? releases];

  // Only a success needs the swarm's word once more. The other endings may come from a swarm that doesn't answer.
  if (outcome !== 'well' && outcome !== 'unchanged') notifyWithButtons(app.log, severity, text, buttons);
  else endCommand(app, { text, buttons, isTrue: isNewest(stack, record?.number ?? Number.POSITIVE_INFINITY) });
}
