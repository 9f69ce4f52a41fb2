// Builds the text of the dialog that confirms a change to a real swarm.
import { shownText } from '../../formats/credentials';
import type { Message } from '../../formats/message';
import { formatMessage } from '../../formats/message';
import type { FieldChange } from '../../stack/compare/compare-stack';
import { formatValue } from '../../stack/compare/format-value';
import type { Change } from '../../trials/forecast/changes';
import type { Forecast, TaskCounts } from '../../trials/forecast/forecast';
import type { Outage } from '../../trials/plan/verdict';
import { rewordEngineError } from '../../views/model/forms/plain-words';
import { t } from '../../views/model/l10n';

export interface Findings {
  readonly changes: readonly Change[];
  /** The change's effects on a simulated copy, or the reason why they couldn't be checked. */
  readonly forecast: Forecast | string;
}

/** The line limit of each section. Not every editor can scroll a dialog. */
const maxLines = 4;
const maxValueLength = 60;

const truncate = (lines: readonly string[], most = maxLines) =>
  lines.length > most + 1 ? [...lines.slice(0, most), t('… and {0} more', lines.length - most)] : lines;
const words = (message: Message) => formatMessage(message, t);

/** Returns a confirmation dialog's detail text. `notes` come before the changes. */
export function forecastText(swarm: string, { changes, forecast }: Findings, notes: readonly string[] = []): string {
  const changed = changes.flatMap(changeLines);
  const sections = [
    [t('{0} is a real swarm.', swarm), ...truncate(notes)],
    changed.length > 0 || typeof forecast === 'string' ? truncate(changed) : [t('No setting changes.')],
    ...(typeof forecast === 'string'
      ? [[t('Not checked: {0}', shownText(forecast.replace(/rpc error: code = \w+ desc = /g, '')))]]
      : forecastSections(forecast, changes)),
  ];
  return sections.flatMap((lines) => (lines.length > 0 ? lines.join('\n') : [])).join('\n\n');
}

function changeLines({ name, change, fields }: Change): string[] {
  if (change === 'create') return [t('{0} is created', name || t('the service'))];
  return change === 'remove' ? [t('{0} is removed', name)] : fields.map((field) => fieldLine(name, field));
}

function fieldLine(object: string, { path, old, new: now }: FieldChange): string {
  const name = `${object} ${path.join('.').replace(/^deploy\./, '')}`;
  const [before, after] = [old, now].map((value) => {
    const text = value === undefined ? '–' : formatValue(path, value).replace(/(@sha256:\w{12})\w+/, '$1…') || '""';
    return text.length > maxValueLength ? `${text.slice(0, 20)}…${text.slice(20 - maxValueLength)}` : text;
  });
  return old === undefined && now === undefined ? name : `${name}: ${before} → ${after}`;
}

function forecastSections(forecast: Forecast, changes: readonly Change[]): (readonly string[])[] {
  const { refusals, outages, failures, tasks, dataLeft, brokenConnections, notChecked, isPartial } = forecast;
  const titled = (title: string, lines: readonly string[], most?: number) =>
    lines.length > 0 ? [title, ...truncate(lines, most)] : [];
  const refused = titled(
    t('The copy of the swarm refused this:'),
    refusals.map((text) => shownText(rewordEngineError(text))),
  );
  if (refusals.length >= Math.max(1, changes.length) && tasks.length === 0) return [refused];
  const counts = new Map(tasks.map((entry) => [entry.service, entry]));
  const down = outages
    .toSorted((a, b) => (b.milliseconds ?? Number.MAX_VALUE) - (a.milliseconds ?? Number.MAX_VALUE))
    .map((outage) => outageLine(outage, counts.get(outage.service)!));
  for (const { service } of outages) counts.delete(service);
  return [
    refused,
    [
      ...truncate(down),
      ...(down.length > 0 || isPartial ? [] : [t('No service goes down.')]),
      ...truncate(failures.map(words), 2),
      ...truncate([...counts.values()].flatMap(countLine), 2),
    ],
    titled(t('Connections that break:'), brokenConnections.map(words), 3),
    quorumLines(forecast),
    dataLeft.length > 0 || isPartial
      ? titled(t('Data that stays behind:'), dataLeft.map(words), 3)
      : [t('No data stays behind on a node.')],
    titled(
      t('Not checked:'),
      notChecked.map((doubt) => shownText(words(doubt))),
      2,
    ),
  ];
}

function outageLine({ service, milliseconds }: Outage, { before, started }: TaskCounts): string {
  if (milliseconds !== undefined)
    return t(
      '{0} is down until a new task runs: {1} s in the copy.',
      service,
      Math.max(1, Math.round(milliseconds / 1_000)),
    );
  if (started > 0) return t('{0} goes down, and doesn’t come back.', service);
  return before === 1
    ? t('{0} goes down: its task stops.', service)
    : t('{0} goes down: its {1} tasks stop.', service, before);
}

function countLine({ service, before, lowest, after, started }: TaskCounts): string[] {
  if (before !== after) return [t('{0}: running tasks {1} → {2}.', service, before, after)];
  return started > 0 && before > 0
    ? [t('{0} gets new tasks, and keeps at least {1} of {2} running.', service, lowest, before)]
    : [];
}

function quorumLines({ quorum, losesManager }: Forecast): string[] {
  if (!quorum) return [];
  const { managers, spare } = quorum.after;
  return [
    t('managers: {0} → {1}', quorum.before.managers, managers),
    [
      t('The swarm loses its quorum.'),
      t('The swarm loses its quorum if one manager fails.'),
      t('The swarm keeps its quorum if one manager fails.'),
    ][Math.max(0, spare + 1)] ?? t('The swarm keeps its quorum if {0} managers fail.', spare),
    ...(losesManager ? [t('The editor is connected to this node, and then can’t show the swarm.')] : []),
  ];
}
