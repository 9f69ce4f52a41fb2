import { minute, parseTimestamp } from '../../sim';
import type { ClusterModel } from './cluster-model';
import { t } from './l10n';

/**
 * Text of the status bar: the cluster, and how its time goes. `real` names a real cluster, which is to be seen at a glance;
 * a guest looks at the cluster of another window, whose time is not its own.
 */
export function statusText(model: ClusterModel, real?: string, guest = false, copy?: string): string {
  if (real !== undefined) return `$(warning) ${t('REAL: {0}', real)}${realText(model)}`;
  if (model.state === 'starting') return `$(loading~spin) ${t('Swarm starting')}`;
  if (model.state === 'failed') return `$(error) ${t('Swarm')}`;
  if (model.state === 'stopped') return `$(server-environment) ${t('Swarm')}`;
  if (model.swarm === 'off') return `$(server-environment) ${t('all nodes are off')}`;
  if (model.swarm !== 'active') return `$(server-environment) ${model.nodeName}: ${standingText(model)}`;
  const rest = guest && !model.clock?.present ? ` $(lock) ${t('READ ONLY')}` : timeText(model);
  const mark = copy === undefined ? '' : `${t('COPY OF {0}', copy)} · `;
  return `$(server-environment) ${mark}${nodesText(model)}${rest}`;
}

/** The reason why a node shows no swarm. */
function standingText({ swarm }: ClusterModel): string {
  if (swarm === 'worker') return t('worker');
  return swarm === 'locked' ? t('locked') : t('no swarm');
}

function nodesText(model: ClusterModel): string {
  const nodes = model.objects.nodes.values();
  const ready = nodes.filter((node) => node.Status.State === 'ready').length;
  if (ready !== nodes.length) return t('{0} of {1} nodes', ready, nodes.length);
  return nodes.length === 1 ? t('1 node') : t('{0} nodes', nodes.length);
}

function realText(model: ClusterModel): string {
  if (model.state === 'failed') return ` · ${t('not connected')}`;
  if (model.state !== 'running') return ' · …';
  return ` · ${model.swarm === 'active' ? nodesText(model) : standingText(model)}`;
}

function timeText(model: ClusterModel): string {
  const { clock } = model;
  if (!clock) return '';
  if (clock.present) return ` $(history) ${t('PAST: {0}', clockTime(clock.now))}`;
  const now = clockTime(model.now());
  if (clock.paused) return ` $(debug-pause) ${now} ${t('paused')}`;
  return ` $(play) ${now.slice(0, 5)} · ${speedText(clock.speed)}`;
}

/** Wall milliseconds until the text of the status bar has another minute; undefined while time stands still. */
export function untilNextMinute(model: Pick<ClusterModel, 'clock' | 'now'>): number | undefined {
  const { clock } = model;
  if (!clock || clock.present || clock.paused || clock.speed === 0) return undefined;
  const passed = parseTimestamp(model.now()) % minute;
  // A minute may last no longer than a blink: once a second is enough.
  return Math.max(1_000, (minute - passed) / 1_000 / clock.speed);
}

/** What every picture of the cluster says beside its title: that it is no present of a simulation, if it is none. */
export function markText(shown: {
  readonly real: string | undefined;
  readonly file: string | undefined;
  /** The real swarm that this one is a copy of. */
  readonly copyOf?: string | undefined;
  readonly session: { readonly guest: boolean };
  readonly model: Pick<ClusterModel, 'clock'>;
}): string {
  const { real, file, copyOf, session, model } = shown;
  const past = model.clock?.present && t('PAST: {0}', clockTime(model.clock.now));
  const guest = session.guest && t('READ ONLY');
  return [real && t('REAL'), copyOf && t('COPY OF {0}', copyOf), file && t('FILE: {0}', file), guest, past]
    .filter(Boolean)
    .join(' · ');
}

/** Hours to seconds of a time of the cluster. */
export function clockTime(time: string): string {
  return time.slice(11, 19);
}

/** Speeds to choose from, in virtual seconds a second; 0 is as fast as it can. */
export const speeds = [1, 2, 5, 10, 60, 600, 0] as const;

/** A speed for people: `1×`, `60×`, or "as fast as it can". */
export function speedText(speed: number): string {
  return speed === 0 ? t('as fast as possible') : `${speed}×`;
}
