// Draws the report of a change to a real swarm as the text of a dialog, which has to fit on a small screen.

import { partition } from 'es-toolkit/array';
import { shownText } from '../../formats/credentials';
import { oneLine } from '../../formats/one-line';
import { verbatim } from '../../observation/swarm-problem';
import type { Decision } from '../../problems/judgement';
import type { Level } from '../../problems/level';
import { breaks } from '../../problems/level';
import { deletionProblem } from '../../rules/data/deleted-data';
import { jobNotUndone } from '../../rules/updates/job-not-undone';
import { changeText } from '../../stack/change/field-text';
import { cutToDifference, showFields } from '../../stack/change/shown-changes';
import type { FieldChange } from '../../stack/compare/compare-stack';
import { isMap } from '../../stack/yaml/values';
import { judge } from '../../trials/judge/judge';
import type { JudgedPlan } from '../../trials/plan/plan';
import type { Consequence } from '../../trials/report/consequences';
import { consequencesOf } from '../../trials/report/consequences';
import type { PlanReport } from '../../trials/report/of-plan';
import { reportOfPlan } from '../../trials/report/of-plan';
import type { Change } from '../../trials/run/prepared/changes';
import { editorText } from '../../views/model/editor-text';
import { engineWords } from '../../views/model/forms/plain-words';
import { t } from '../../views/model/l10n';

export interface ForecastFacts {
  readonly swarm: string;
  readonly changes: readonly Change[];
  /** The change's effects on a simulated copy, or the reason why they couldn't be checked. */
  readonly forecast: JudgedPlan | string;
  /** Lines that name the change's files. */
  readonly notes?: readonly string[];
  readonly warning?: string;
  /** True if the warning says that content is deleted. */
  readonly deletesData?: boolean;
}

/** Not every editor can scroll a dialog. */
const maxConsequences = 4;
/** In characters. */
const maxLengths = { consequence: 220, changes: 125, value: 60 };

const openEnd = /[\w)]$/;

const signs: Readonly<Record<Level, string>> = { failure: '✗', harm: '✗', doubt: '⚠', warning: '⚠', note: '•' };

export function forecastReport(
  plan: JudgedPlan,
  { warning, deletesData }: ForecastFacts,
  isVerbose = false,
): PlanReport {
  const deletions = judge(deletesData && warning ? [deletionProblem(verbatim(warning))] : []);
  return reportOfPlan({ ...plan, judgements: [...plan.judgements, ...deletions] }, { words: editorText, isVerbose });
}

const isAccepted = ({ outcome }: Partial<Decision>): boolean => outcome === 'accepted';

/** True if Enter must not send the change: it does harm that the user hasn't accepted, or the copy can't show that. */
export function isDangerous(facts: ForecastFacts): boolean {
  const { forecast } = facts;
  if (typeof forecast === 'string') return true;

  const judgements = forecast.judgements.filter((one) => !isAccepted(one));
  return !forecastReport({ ...forecast, judgements }, facts).verdict.isSafe;
}

/** Returns the swarm and the change in one line, the notes in the next, and then the worst consequences. */
export function forecastText(facts: ForecastFacts): string {
  const all = consequencesIn(facts);
  const lines = all.slice(0, maxConsequences).map(({ level, text, others }) => {
    const sign = level ? signs[level] : '✓';
    const shown = shortened(oneLine(engineWords(text)), maxLengths.consequence);
    return others ? `${sign} ${shown.replace(openEnd, '$&.')} ${others}` : `${sign} ${shown}`;
  });

  const rest = all.slice(maxConsequences).filter(({ level }) => level).length;
  if (rest > 0) lines.push(t('Show Details has {0} more.', rest));

  const { swarm, changes, notes = [] } = facts;
  const change = t('On the real swarm {0}: {1}', swarm, changeSummary(changes));
  const start = [change, notes.join('; ')].filter(Boolean).map(oneLine).join('\n');
  return [start, ...lines].join('\n\n');
}

function consequencesIn(facts: ForecastFacts): Consequence[] {
  const { forecast, warning, deletesData } = facts;
  const warned = (text: string | undefined): Consequence[] =>
    text ? [{ level: 'warning', text, others: undefined }] : [];
  if (typeof forecast === 'string') return [...warned(warning), ...warned(t('Not checked: {0}', shownText(forecast)))];

  const report = forecastReport(forecast, facts);
  const [accepted, open] = partition(report.problems, isAccepted);
  const found = consequencesOf(forecast, { ...report, problems: open }, editorText);
  const bad = found.findLastIndex(({ level }) => level && breaks({ level })) + 1;

  const [first] = accepted.map(({ message, summary = message }): Consequence => {
    const others = accepted.length > 1 ? t('You have accepted {0} more.', accepted.length - 1) : undefined;
    return { level: 'note', text: t('Accepted: {0}', summary), others };
  });
  // A report has this among its notes, but a rollback's dialog is often all that its user reads.
  const jobs = forecast.judgements.find(({ code }) => code === jobNotUndone.code);
  const added = [
    ...warned(deletesData ? undefined : warning),
    ...warned(jobs && editorText(jobs.message)),
    ...(first ? [first] : []),
  ];
  return found.toSpliced(Math.min(bad, maxConsequences - 1), 0, ...added);
}

const targetOf = (mount: FieldChange['old']) => (isMap(mount) ? mount.target : undefined);

/** Makes one change of a mount that goes and the one that takes its path. */
function pairMounts(fields: readonly FieldChange[]): FieldChange[] {
  const [mounts, others] = partition(fields, ({ path }) => path.join() === 'volumes');
  const findOther = (side: 'old' | 'new', own: FieldChange['old']) =>
    targetOf(own) === undefined ? undefined : mounts.find((mount) => targetOf(mount[side]) === targetOf(own))?.[side];

  const paired = mounts.flatMap((mount) => {
    if (mount.old !== undefined) return { ...mount, new: mount.new ?? findOther('new', mount.old) };
    return findOther('old', mount.new) === undefined ? mount : [];
  });
  return [...paired, ...others];
}

const leadingKeys: readonly unknown[] = ['image', 'volumes'];

/** Names the first changes, the removals, mounts and images before all others, and counts the rest. */
function changeSummary(changes: readonly Change[]): string {
  const having = (wanted: Change['change']) => changes.filter(({ change }) => change === wanted);
  const edits = changes.flatMap(({ name, fields }) => pairMounts(fields).map((field) => ({ name, field })));
  const weightOf = ({ field }: (typeof edits)[number]) => leadingKeys.indexOf(field.path[0]);

  const [first, ...others] = new Set([
    ...having('remove').map(({ name }) => t('{0} is removed', name)),
    ...edits.sort((a, b) => weightOf(b) - weightOf(a)).flatMap(({ name, field }) => fieldLines(name, field)),
    ...having('create').map(({ name }) => t('{0} is created', name || t('the service'))),
  ]);
  if (first === undefined) return t('no setting changes');

  let text = first;
  for (const [index, next] of others.entries()) {
    const rest = others.length - index;
    if (text.length + next.length > maxLengths.changes)
      return rest === 1
        ? t('{0}, and there is 1 more change', text)
        : t('{0}, and there are {1} more changes', text, rest);

    text += `; ${next}`;
  }
  return text;
}

const shortened = (text: string, most: number): string => (text.length > most ? `${text.slice(0, most - 1)}…` : text);

const longDigest = /(@sha256:\w{12})\w+/;

const shortenDigest = (value: string | undefined) => value?.replace(longDigest, '$1…');

export function fieldLines(object: string, field: FieldChange): string[] {
  return showFields([field]).map(({ path, before, after, file }) => {
    if (file) return editorText(changeText({ path, before, after, file }));

    const name = (path[0] === 'deploy' && path.length > 1 ? path.slice(1) : path).join('.');
    const change = { path, before: shortenDigest(before), after: shortenDigest(after) };
    return `${object} ${editorText(changeText(cutToDifference(change, maxLengths.value), name))}`;
  });
}
