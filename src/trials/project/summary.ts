// The plan of a folder: one line for each stack, and details only for trouble.
import { groupBy } from '../../formats/collections';
import { english } from '../../formats/message';
import { connectionCounts } from '../connections/words';
import { gateSummary, marksOf } from '../plan/marks';
import type { Gate } from '../plan/objections';
import { rulingsOn } from '../plan/objections';
import type { Plan } from '../plan/plan';
import { acceptHint, outageText, verdictText } from '../plan/text';
import { brokenConnectionsOf, flawsOf, outagesOf, planFails } from '../plan/verdict';

export interface FolderPlan {
  /** The stacks in the order of their deployment. */
  readonly stacks: readonly { readonly plan: Plan; readonly files: readonly string[] }[];
  /** A sentence for each kind of file that the search left out. */
  readonly leftOut: readonly string[];
  readonly runningWithoutFile: readonly string[];
}

export interface SummaryItem {
  readonly text: string;
  readonly more?: readonly string[];
}

/** The words of a folder's plan, for any format. They contain the user's texts unescaped. */
export interface Summary {
  readonly headline: string;
  readonly rows: readonly (readonly [stack: string, files: string, verdict: string])[];
  readonly notes: readonly string[];
  readonly sections: readonly { readonly title: string; readonly items: readonly SummaryItem[] }[];
  readonly advice: readonly string[];
}

/** The most lines in the lists that aren't about trouble. */
const maxLines = 8;

const counted = (count: number, noun: string): string => `${count} ${noun}${count === 1 ? '' : 's'}`;

export const assumptionsOf = ({ stacks }: FolderPlan): string[] => [
  ...new Set(stacks.flatMap(({ plan }) => plan.assumed ?? [])),
];

export function summaryOf(folder: FolderPlan, gate: Gate): Summary {
  const { stacks, leftOut, runningWithoutFile } = folder;
  const plans = stacks.map(({ plan }) => plan);
  const isStopped = (plan: Plan) => rulingsOn(plan, gate).some(({ isBlocking }) => isBlocking);
  const troubles = plans
    .toSorted((a, b) => Number(isStopped(b)) - Number(isStopped(a)))
    .map((plan) => ({ title: `Stack ${plan.stack}`, items: troubleOf(plan, gate) }))
    .filter(({ items }) => items.length > 0);

  const notes = [...connectionCountLines(plans), ...leftOut];
  if (runningWithoutFile.length > 0) notes.push(`Running, but without a file here: ${runningWithoutFile.join(', ')}.`);

  const [acceptance] = plans.flatMap((plan) => gateSummary(plan, gate).blocking);
  const advice = ['For the whole plan of one stack, add --stack NAME. --format json has all of them.'];
  if (acceptance !== undefined) advice.unshift(`${acceptHint} --accept ${acceptance}`);

  const sections = [
    ...troubles,
    { title: 'Not checked', items: firstLines(uncheckedLines(plans, gate)) },
    { title: 'Assumed to be set up by these commands', items: firstLines(assumptionsOf(folder)) },
  ];
  return {
    headline: `Plan for ${counted(plans.length, 'stack')}: ${overallVerdict(plans, troubles.length)}`,
    rows: stacks.map(({ plan, files }) => [plan.stack, files.join(' + '), verdictText(plan, gate) + countsOf(plan)]),
    notes,
    sections: sections.filter(({ items }) => items.length > 0),
    advice,
  };
}

function overallVerdict(plans: readonly Plan[], troubled: number): string {
  const failing = plans.filter(planFails).length;
  const others = troubled - failing;
  const attention = `${others === 1 ? 'needs' : 'need'} attention`;

  if (failing > 0)
    return others > 0 ? `${failing} would fail, and ${others} more ${attention}` : `${failing} would fail`;
  const untried = plans.filter(({ isUntried }) => isUntried).length;
  if (untried > 0) return `${counted(untried, 'stack')} couldn’t be checked`;
  if (others > 0) return `the tasks would start, but ${counted(others, 'stack')} ${attention}`;
  return 'the deployment would work, as far as it was checked';
}

const changeWords = { create: 'new', replace: 'replaced', update: 'updated', remove: 'removed', leave: 'obsolete' };

function countsOf(plan: Plan): string {
  const services = groupBy(plan.services ?? [], ({ change }): string => change);
  const counts = Object.entries(changeWords).flatMap(([change, word]) => {
    const count = services.get(change)?.length;
    return count ? counted(count, `${word} service`) : [];
  });

  const warnings = flawsOf(plan, 'warning').length + (plan.warnings?.length ?? 0);
  if (warnings > 0) counts.push(counted(warnings, 'warning'));
  return counts.length > 0 ? ` (${counts.join(', ')})` : '';
}

interface Entry {
  readonly message: string;
  readonly place?: string | undefined;
  readonly fix?: string | undefined;
}

function itemOf({ message, place, fix }: Entry, mark?: string, evidence: readonly string[] = []): SummaryItem {
  const [first, ...rest] = message.split('\n').filter((line) => line.trim() !== '');
  return {
    text: [place, first, mark].filter(Boolean).join('  '),
    more: [...rest, ...evidence, ...(fix ? [`fix: ${fix}`] : [])],
  };
}

/** A doubt is trouble only if the gate stops it or accepts it. */
function troubleOf(plan: Plan, gate: Gate): SummaryItem[] {
  const marks = marksOf(plan, gate);
  const rulings = rulingsOn(plan, gate).filter(
    ({ objection, entry }) => objection.level !== 'doubt' || marks.has(entry),
  );
  const evidenceOf = (entry: object) =>
    entry === plan ? plan.refusalNotes : plan.failures?.find((failure) => failure === entry)?.evidence;
  const errors = flawsOf(plan, 'error').filter((flaw) => !rulings.some(({ entry }) => entry === flaw));

  return [
    ...rulings.map(({ objection, entry }) => itemOf(objection, marks.get(entry), evidenceOf(entry))),
    ...brokenConnectionsOf(plan, false).map((broken) => itemOf(broken, '(fails already)')),
    ...errors.map((flaw) => itemOf({ ...flaw, place: `${flaw.file}:${flaw.line}` })),
    ...outagesOf(plan).map((outage) => ({ text: `${outage.service} ${outageText(outage)}.` })),
  ];
}

function connectionCountLines(plans: readonly Plan[]): string[] {
  const connections = plans.flatMap((plan) => plan.connections ?? []);
  const failing = connections.filter(({ result }) => result === 'fails').length;
  const counts = connectionCounts(connections.map(({ cause: _, fix: __, ...connection }) => connection));

  const sentences = [counts && english(counts), failing > 0 && `${counted(failing, 'connection')} would fail.`];
  return connections.length > 0 ? [sentences.filter(Boolean).join(' ')] : [];
}

/** Returns one line for each kind of unchecked connection and of doubt, with its first example. */
function uncheckedLines(plans: readonly Plan[], gate: Gate): string[] {
  const connections = plans
    .flatMap((plan) => plan.connections ?? [])
    .filter(({ result, isPartial, code }) => result === 'not checked' || (isPartial && code))
    .map(({ kind, code, title, cause }) => ({ code: `${kind} ${code}`, message: `${title}: ${cause}` }));
  const specific = plans
    .flatMap((plan) => rulingsOn(plan, gate))
    .filter(({ objection, isBlocking, isAccepted }) => objection.level === 'doubt' && !isBlocking && !isAccepted)
    .map(({ objection }) => objection);
  const standing = plans.flatMap((plan) => plan.notChecked ?? []).filter(({ kind }) => kind === 'standing');

  return [...groupBy([...specific, ...connections, ...standing], ({ code }) => code).values()].map((same) => {
    const [first = '', ...others] = new Set(same.map(({ message }) => message));
    return others.length > 0 ? `${first} (and ${others.length} more of this kind)` : first;
  });
}

function firstLines(lines: readonly string[]): SummaryItem[] {
  const rest = lines.length - maxLines;
  const shown = rest > 1 ? [...lines.slice(0, maxLines), `and ${rest} more`] : lines;
  return shown.map((text) => ({ text }));
}
