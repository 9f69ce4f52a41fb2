import { ellipsis } from '../../../formats/width';
import type { PlannedRollout, RolloutTask } from '../../../observation/rollout';
import { t } from '../../../views/model/l10n';
import { htmlText } from './html';

/** The heights of a slot's row, the capacity graph and the time axis, in pixels. */
const row = 20;
const capacityHeight = 28;
const axis = 18;
const maxSlots = 40;
/** The margin left of the bars, in percent. */
const left = 8;
/** The longest label on a bar that fits beside the slot's number on a narrow page. */
const maxLabelLength = 36;

/**
 * Draws a service's rollout as SVG: the number of running tasks over time, then a row of tasks for each slot. `end` is
 * the time at the right edge, in milliseconds.
 */
export function timelineSvg({ service, tasks, capacity }: PlannedRollout, end: number): string {
  const slots = [...new Set(tasks.map(({ slot }) => slot))];
  const shown = slots.slice(0, maxSlots);
  const height = capacityHeight + shown.length * row + axis + (slots.length > maxSlots ? row : 0);
  const at = (time: number) => left + (Math.min(time, end) / end) * (100 - left);
  const percent = (value: number) => `${value.toFixed(2)}%`;
  const highest = Math.max(1, ...capacity.map(({ running }) => running));
  const steps = capacity.map(({ at: from, running }, index) => {
    const until = capacity[index + 1]?.at ?? end;
    const size = (running / highest) * (capacityHeight - 8);
    const width = percent(Math.max(0, at(until) - at(from)));
    const tip = t('Running tasks after {1}: {0}', running, durationText(from));
    return `<rect class="capacity" x="${percent(at(from))}" y="${(capacityHeight - 4 - size).toFixed(1)}" width="${width}" height="${size.toFixed(1)}"><title>${htmlText(tip)}</title></rect>`;
  });
  const lines = shown.flatMap((slot, index) => {
    const y = capacityHeight + index * row;
    const bars = tasks.filter((task) => task.slot === slot).flatMap((task) => barsOf(task, end));
    return [
      `<text class="slot" x="0" y="${y + 14}">${htmlText(String(slot).slice(0, 14))}</text>`,
      ...bars.map(({ from, until, kind, tip }) => {
        const width = percent(Math.max(0.3, at(until) - at(from)));
        return `<rect class="${kind}" x="${percent(at(from))}" y="${y + 2}" width="${width}" height="${row - 4}" rx="2"><title>${htmlText(tip)}</title></rect>`;
      }),
      ...bars.map(({ from, until, text }) => {
        if (text === '' || at(until) - at(from) < 5) return '';
        // In the right half, align a label with its bar's end, so that it overflows to the left.
        const isLate = at(from) > 50;
        const place = isLate ? `x="${percent(at(until) - 0.8)}" text-anchor="end"` : `x="${percent(at(from) + 0.8)}"`;
        return `<text ${place} y="${y + 14}">${htmlText(ellipsis(text, maxLabelLength))}</text>`;
      }),
    ];
  });
  const rest = slots.length - shown.length;
  if (rest > 0) {
    lines.push(`<text class="slot" x="0" y="${height - axis - 6}">${htmlText(t('and {0} more', rest))}</text>`);
  }
  const times = [0, 0.25, 0.5, 0.75, 1].map((part) => {
    const anchor = part === 0 ? 'start' : part === 1 ? 'end' : 'middle';
    return `<text class="time" x="${percent(at(end * part))}" y="${height - 4}" text-anchor="${anchor}">${htmlText(durationText(end * part))}</text>`;
  });
  const label = htmlText(t('The tasks of {0} over time', service));
  return `<svg role="img" aria-label="${label}" width="100%" height="${height}"><text class="slot" x="0" y="${capacityHeight - 8}">${highest}</text>${steps.join('')}${lines.join('')}${times.join('')}</svg>`;
}

interface Bar {
  readonly from: number;
  readonly until: number;
  readonly kind: 'waiting' | 'running' | 'stopping' | 'failed';
  readonly text: string;
  readonly tip: string;
}

/** Shortens an image to its last path part and tag, leaving room for the node's name. */
const shortImage = (image: string): string => ellipsis(image.replace(/@.*$/, '').replace(/^.*\//, ''), 24);

/** Returns a task's bars: waiting, running, and stopping or failed. */
function barsOf({ states, image, node, stopAt, error }: RolloutTask, end: number): Bar[] {
  const first = states[0]!.at;
  const ran = states.find(({ state }) => state === 'running')?.at;
  const over = states.find(({ state }) => /^(complete|shutdown|failed|rejected|remove|orphaned)$/.test(state));
  const gone = over?.at ?? end;
  const name = node ? `${image} · ${node}` : image;
  const failed = over?.state === 'failed' || over?.state === 'rejected';
  const bar = (kind: Bar['kind'], from: number, until: number, text: string): Bar => {
    const why = error ? `: ${error}` : '';
    return { kind, from, until, text, tip: `${name} · ${durationText(from)} – ${durationText(until)}${why}` };
  };
  const bars: Bar[] = [];
  const ready = ran ?? gone;
  if (ready > first)
    bars.push(
      bar(failed && ran === undefined ? 'failed' : 'waiting', first, ready, ran === undefined ? (error ?? '') : ''),
    );
  if (ran === undefined) return bars;
  const leaves = Math.min(stopAt ?? gone, gone);
  bars.push(bar('running', ran, Math.max(ran, leaves), node ? `${shortImage(image)} · ${node}` : shortImage(image)));
  if (gone > leaves) bars.push(bar('stopping', leaves, gone, ''));
  else if (failed) bars.push(bar('failed', gone, Math.min(end, gone + end / 200), ''));
  return bars;
}

/** Formats milliseconds as `3.1 s` or `2 min`. */
export function durationText(milliseconds: number): string {
  const seconds = milliseconds / 1_000;
  if (seconds < 60) return `${Number(seconds.toFixed(1))} s`;
  const minutes = Math.floor(seconds / 60);
  const rest = Math.round(seconds % 60);
  return rest > 0 ? `${minutes} min ${rest} s` : `${minutes} min`;
}
