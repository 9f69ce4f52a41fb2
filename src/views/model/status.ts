import { minute, parseTimestamp } from '../../simulation/runtime';
import type { ClusterModel } from './cluster-model';
import { outageTexts } from './connection';
import { t } from './l10n';

/**
 * Returns the status bar's text: the cluster and its clock. `real` is the name of a real swarm, which must stand out.
 * `guest` is true if another window owns the cluster and controls its clock.
 */
export function statusText(model: ClusterModel, real?: string, guest = false, copy?: string): string {
  if (real !== undefined) return `$(warning) ${t('REAL: {0}', real)} · ${outageText(model) ?? realText(model)}`;
  if (model.state === 'starting') return `$(loading~spin) ${t('Swarm starting')}`;

  const name = simulationName(copy);
  if (model.state === 'failed') return `$(error) ${name}`;

  const start = `$(server-environment) ${name}`;
  if (model.state === 'stopped') return start;
  if (model.swarm === 'off') return `${start} · ${t('all nodes are off')}`;

  const rest = guest && !model.clock?.present ? ` $(lock) ${t('READ ONLY')}` : timeText(model);
  if (model.era !== '1.12') return `${start} · Docker ${model.era}${rest}`;
  if (model.swarm !== 'active') return `${start} · ${model.nodeName}: ${noSwarmReason(model)}`;

  return `${start} · ${outageText(model) ?? nodesText(model)}${rest}`;
}

const simulationName = (copyOf: string | undefined): string =>
  copyOf === undefined ? t('Simulated swarm') : t('COPY OF {0}', copyOf);

function noSwarmReason({ swarm }: ClusterModel): string {
  if (swarm === 'worker') return t('worker');
  return swarm === 'locked' ? t('locked') : t('no swarm');
}

export const noSwarmsText = (era: string): string =>
  t('Docker {0} has no swarms or services. They came with version 1.12.', era);

/** Says why an object that the lists lack may exist all the same. Returns undefined if the lists are whole. */
export function whyUnknown(model: ClusterModel): string | undefined {
  const outage = outageTexts(model.connection);
  if (outage) return outage.text;
  if (!model.isListed) return t('Swarmscope hasn’t read the swarm yet.');
  if (['active', 'inactive', 'off'].includes(model.swarm)) return undefined;

  return model.swarm === 'locked'
    ? t('The swarm is locked. Run docker swarm unlock on a manager.')
    : t('No manager answers, and workers can’t list the swarm’s nodes and services.');
}

function nodesText(model: ClusterModel): string {
  const nodes = model.objects.nodes.values();
  const ready = nodes.filter((node) => node.Status.State === 'ready').length;
  if (ready !== nodes.length) return t('{0} of {1} nodes', ready, nodes.length);
  return nodes.length === 1 ? t('1 node') : t('{0} nodes', nodes.length);
}

/** Returns the data's age during an outage. The first row of *Nodes* names the cause. */
export function outageText({ connection }: Pick<ClusterModel, 'connection'>): string | undefined {
  return outageTexts(connection)?.age;
}

function realText(model: ClusterModel): string {
  if (model.state !== 'running') return '…';
  return model.swarm === 'active' ? nodesText(model) : noSwarmReason(model);
}

function timeText(model: ClusterModel): string {
  const { clock } = model;
  if (!clock) return '';
  if (clock.present) return ` $(history) ${t('PAST: {0}', clockTime(clock.now))}`;
  const now = clockTime(model.now());
  if (clock.paused) return ` $(debug-pause) ${now} ${t('paused')}`;
  return ` $(play) ${now.slice(0, 5)} · ${speedText(clock.speed)}`;
}

/**
 * Returns the wall-clock milliseconds until the status bar's clock shows the next minute, or undefined while the clock
 * is stopped.
 */
export function untilNextMinute(model: Pick<ClusterModel, 'clock' | 'now'>): number | undefined {
  const { clock } = model;
  if (!clock || clock.present || clock.paused || clock.speed === 0) return undefined;
  const passed = parseTimestamp(model.now()) % minute;
  // At high speed a minute passes in an instant, so update at most once a second.
  return Math.max(1_000, (minute - passed) / 1_000 / clock.speed);
}

interface ShownSwarm {
  readonly real: string | undefined;
  readonly file: string | undefined;
  /** The name of the real swarm that this swarm was copied from. */
  readonly copyOf?: string | undefined;
  readonly session: { readonly guest: boolean; readonly isInLesson?: boolean };
  readonly model: Pick<ClusterModel, 'clock' | 'connection'>;
}

/** Lists the age of old data, and whether the swarm is a copy, a file, read-only or in the past. */
function listMarks({ file, copyOf, session, model }: ShownSwarm): string[] {
  const past = model.clock?.present && t('PAST: {0}', clockTime(model.clock.now));
  const guest = session.guest && t('READ ONLY');
  const copy = copyOf && t('COPY OF {0}', copyOf);
  return [outageText(model), copy, file && t('FILE: {0}', file), guest, past].flatMap((mark) => mark || []);
}

/** Returns the labels in a tab's title. A tab is narrow, so the user's own simulated swarm has none. */
export const viewTitleMarks = (shown: ShownSwarm): string =>
  [...(shown.real ? [t('REAL')] : []), ...listMarks(shown)].join(' · ');

/** Returns the text beside a tree's title, which always says which swarm the tree shows. */
export function treeTitleMarks(shown: ShownSwarm): string {
  const { real, file, copyOf } = shown;
  const marks = listMarks(shown);
  if (real !== undefined) return [t('REAL: {0}', real), ...marks].join(' · ');

  const name = shown.session.isInLesson ? t('Lesson') : t('Simulated swarm');
  return (file || copyOf ? marks : [...marks, name]).join(' · ');
}

/** Returns the `hh:mm:ss` of a timestamp. */
export function clockTime(time: string): string {
  return time.slice(11, 19);
}

/** The selectable speeds, in virtual seconds per second. 0 means as fast as possible. */
export const speeds = [1, 2, 5, 10, 60, 600, 0] as const;

export function speedText(speed: number): string {
  return speed === 0 ? t('as fast as possible') : `${speed}×`;
}
