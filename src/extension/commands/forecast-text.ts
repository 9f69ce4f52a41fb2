// Builds the text of the dialog that confirms a change to a real swarm. It only presents the change's plan.
import { shortList } from '../../diagnosis/finding';
import { shownText } from '../../formats/credentials';
import type { FieldChange } from '../../stack/compare/compare-stack';
import { formatValue } from '../../stack/compare/format-value';
import { objectionsTo } from '../../trials/plan/objections';
import type { Plan, PlannedRollout } from '../../trials/plan/plan';
import type { Outage } from '../../trials/plan/verdict';
import {
  brokenConnectionsOf,
  flawsOf,
  isPartial,
  outagesOf,
  unexplainedNames,
  warningTexts,
} from '../../trials/plan/verdict';
import type { Change } from '../../trials/prepared/changes';
import { engineWords } from '../../views/model/forms/plain-words';
import { t } from '../../views/model/l10n';

export interface Findings {
  readonly swarm: string;
  readonly changes: readonly Change[];
  /** The change's effects on a simulated copy, or the reason why they couldn't be checked. */
  readonly forecast: Plan | string;
  /** Lines that name the change's files. */
  readonly notes?: readonly string[];
  readonly warning?: string;
  /** True if the warning says that content is deleted. */
  readonly deletesData?: boolean;
}

type Section = readonly string[];

interface Fact {
  readonly service?: string | undefined;
  readonly message: string;
}

/** The line limit of each section. Not every editor can scroll a dialog. */
const maxLines = 3;
const maxNames = 20;
const maxValueLength = 60;

export const truncate = (lines: Section, most = maxLines): Section =>
  lines.length > most + 1 ? [...lines.slice(0, most), t('… and {0} more', lines.length - most)] : lines;

/** Shortens a list of harms, but still names the services of those that it leaves out. */
function harmLines(facts: readonly Fact[]): Section {
  const lines = facts.map(({ message }) => message);
  const rest = facts.slice(maxLines);
  const services = rest.flatMap(({ service }) => service ?? []);
  if (rest.length <= 1 || services.length === 0) return truncate(lines);
  return [
    ...lines.slice(0, maxLines),
    t('… and {0} more for these services: {1}', rest.length, shortList(services, maxNames)),
  ];
}

const titled = (title: string, lines: Section): Section => (lines.length > 0 ? [title, ...lines] : []);

/** True if Enter must not send the change: it does harm, or the copy can't show whether it does. */
export function isDangerous(findings: Findings): boolean {
  const { forecast } = findings;
  return typeof forecast === 'string' || isPartial(forecast) || dangerSections(findings).flat().length > 0;
}

/** Returns a confirmation dialog's detail text, with the worst consequence first. */
export function forecastText(findings: Findings): string {
  const { swarm, changes, forecast, notes = [], warning, deletesData } = findings;
  const plan = typeof forecast === 'string' ? undefined : forecast;
  const changed = changeLines(changes);
  const sections = [
    ...dangerSections(findings),
    plan ? effectLines(plan, deletesData) : [],
    titled(t('Data that is no longer used:'), harmLines(dataFacts(plan?.unusedData ?? []))),
    [t('{0} is a real swarm.', swarm), ...notes, ...(warning && !deletesData ? [warning] : [])],
    plan && changed.length === 0 ? [t('No setting changes.')] : changed,
    ...(plan ? remarkSections(plan) : []),
  ];
  return engineWords(sections.flatMap((lines) => (lines.length > 0 ? lines.join('\n') : [])).join('\n\n'));
}

const dataFacts = (data: NonNullable<Plan['leftData']>): Fact[] =>
  data.map(({ service, summary }) => ({ service, message: summary }));

export const losesQuorum = ({ quorum }: Plan): boolean => quorum !== undefined && quorum.after.spare < 0;

function dangerSections({ forecast: plan, warning, deletesData }: Findings): Section[] {
  const deleted = deletesData && warning ? [warning] : [];
  if (typeof plan === 'string') return [deleted, [t('Not checked: {0}', shownText(engineWords(plan)))]];

  const { refusal, refusalNotes = [], leftData = [], failures = [], connectionChanges = [] } = plan;
  const data = leftData.toSorted((a, b) => Number(b.isCertain) - Number(a.isCertain));
  const lasting = outagesOf(plan).filter(({ milliseconds }) => milliseconds === undefined);
  const broken = connectionChanges.filter(({ level }) => level === 'failure' || level === 'harm');
  const shown = new Set([...data, ...failures, ...broken].map(({ message }) => message));
  const others = objectionsTo(plan).filter(
    ({ level, code, message }) => level !== 'doubt' && !shown.has(message) && code !== 'refused',
  );
  const refused = refusal === undefined ? [] : shownText(engineWords(refusal)).trim().split('\n');
  return [
    losesQuorum(plan) ? quorumLines(plan) : [],
    titled(t('Data that stays behind:'), harmLines(dataFacts(data))),
    harmLines(lasting.map((outage) => outageFact(outage, plan))),
    titled(t('The copy of the swarm refused the change:'), [...truncate(refused), ...refusalNotes]),
    deleted,
    harmLines(failures),
    titled(t('Connections that break:'), harmLines(broken)),
    harmLines(others),
  ];
}

/** Lists what happens to the tasks. It gives a good answer only if the copy has shown the whole change. */
function effectLines(plan: Plan, deletesData = false): Section {
  const { refusal, services = [], rollouts, leftData = [], unusedData = [] } = plan;
  const outages = outagesOf(plan);
  const brief = outages
    .filter(({ milliseconds }) => milliseconds !== undefined)
    .sort((a, b) => (b.milliseconds ?? 0) - (a.milliseconds ?? 0));
  const reasons = services.flatMap(({ service, reason }) =>
    reason ? { service, message: `${service}: ${reason}` } : [],
  );
  const staying = rollouts.filter(({ service, isJob }) => !isJob && !outages.some((down) => down.service === service));
  const isWhole = refusal === undefined && !isPartial(plan) && !losesQuorum(plan);
  const keepsData = leftData.length + unusedData.length === 0 && !deletesData;
  return [
    ...harmLines(brief.map((outage) => outageFact(outage, plan))),
    ...harmLines(reasons),
    ...(losesQuorum(plan) ? [] : quorumLines(plan)),
    ...(isWhole && outages.length === 0 ? [t('No service goes down.')] : []),
    ...truncate(staying.flatMap(countLine), 2),
    ...(isWhole && keepsData ? [t('No data stays behind on a node.')] : []),
  ];
}

function remarkSections(plan: Plan): Section[] {
  const { connectionChanges = [], notChecked = [] } = plan;
  const changed = connectionChanges.filter(({ level }) => level === undefined || level === 'doubt');
  const flaws = [...flawsOf(plan, 'error').filter(({ isNew }) => !isNew), ...flawsOf(plan, 'warning')];
  const warnings = [
    ...warningTexts(plan).others,
    ...brokenConnectionsOf(plan, false).map(({ message }) => t('Already failing: {0}', message)),
    ...flaws.map(({ message }) => message),
    ...unexplainedNames(plan).map(({ name, from }) => t('{0} can no longer resolve the name {1}.', from, name)),
  ];
  return [
    titled(t('Connections that change:'), harmLines(changed)),
    titled(t('Warnings:'), truncate(warnings, 1)),
    titled(t('Not checked:'), truncate(notChecked.map(({ message }) => shownText(message)))),
  ];
}

/** Lists the changed settings, mounts first. It names every removed object, however many there are. */
function changeLines(changes: readonly Change[]): Section {
  const removed = changes.filter(({ change }) => change === 'remove').map(({ name }) => name);
  const created = changes.filter(({ change }) => change === 'create');
  const edits = changes.flatMap(({ name, fields }) => fields.map((field) => ({ name, field })));
  const isMount = ({ field }: (typeof edits)[number]) => Number(field.path[0] === 'volumes');
  const others = [
    ...edits.sort((a, b) => isMount(b) - isMount(a)).map(({ name, field }) => fieldLine(name, field)),
    ...created.map(({ name }) => t('{0} is created', name || t('the service'))),
  ];

  const removals =
    removed.length > maxLines
      ? [t('These objects are removed: {0}', removed.join(', '))]
      : removed.map((name) => t('{0} is removed', name));
  return [...removals, ...truncate(others, 4)];
}

export function fieldLine(object: string, { path, old, new: now }: FieldChange): string {
  const name = `${object} ${path.join('.').replace(/^deploy\./, '')}`;
  const [before, after] = [old, now].map((value) => {
    const text = value === undefined ? '–' : formatValue(path, value).replace(/(@sha256:\w{12})\w+/, '$1…') || '""';
    return text.length > maxValueLength ? `${text.slice(0, 20)}…${text.slice(20 - maxValueLength)}` : text;
  });
  return old === undefined && now === undefined ? name : `${name}: ${before} → ${after}`;
}

const startsTasks = ({ tasks }: PlannedRollout): boolean =>
  tasks.some(({ states }) => states.length > 1 && states[0]?.state !== 'running');

const outageFact = (outage: Outage, plan: Plan): Fact => ({
  service: outage.service,
  message: outageLine(outage, plan),
});

function outageLine({ service, milliseconds }: Outage, { rollouts }: Plan): string {
  if (milliseconds !== undefined)
    return t(
      '{0} is down until a new task runs, which took {1} s in the simulation.',
      service,
      Math.max(1, Math.round(milliseconds / 1_000)),
    );

  const rollout = rollouts.find((found) => found.service === service);
  if (!rollout || startsTasks(rollout)) return t('{0} goes down, and doesn’t come back.', service);
  return rollout.before === 1
    ? t('{0} goes down: its task stops.', service)
    : t('{0} goes down: its {1} tasks stop.', service, rollout.before);
}

function countLine(rollout: PlannedRollout): string[] {
  const { service, before, lowest, capacity } = rollout;
  const after = capacity.at(-1)?.running ?? before;
  if (before !== after) return [t('{0}: the number of running tasks changes from {1} to {2}.', service, before, after)];
  return startsTasks(rollout) && before > 0
    ? [t('{0} gets new tasks, and keeps at least {1} of {2} running during the update.', service, lowest, before)]
    : [];
}

export function quorumLines({ quorum, losesManager }: Plan): string[] {
  if (!quorum) return [];
  const { managers, spare } = quorum.after;
  return [
    t('managers: {0} → {1}', quorum.before.managers, managers),
    [
      t('The swarm loses its quorum.'),
      t('The swarm loses its quorum if one manager fails.'),
      t('The swarm keeps its quorum if one manager fails.'),
    ][Math.max(0, spare + 1)] ?? t('The swarm keeps its quorum if {0} managers fail.', spare),
    ...(losesManager
      ? [t('The editor is connected through this node, and loses access to the swarm after this change.')]
      : []),
  ];
}
