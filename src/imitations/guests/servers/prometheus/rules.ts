import { parse } from 'yaml';
import { messageOf } from '../../../../api/errors';
import { tryParseDuration } from '../../../../formats/duration';
import { Template } from '../../../../formats/template';
import type { Micros } from '../../../../simulation/runtime';
import { second, timestamp } from '../../../../simulation/runtime';
import type { Process } from '../../../../simulation/unix';
import { normalizePath } from '../../../../simulation/unix/files/file-system';
import type { Labels, Sample, Value } from './promql';
import { QueryError } from './promql';

interface Rule {
  readonly alert?: string;
  readonly record?: string;
  readonly expr: string;
  readonly for?: string;
  readonly labels?: Labels;
  readonly annotations?: Labels;
}

interface Group {
  readonly name: string;
  readonly file: string;
  readonly rules: readonly Rule[];
}

export interface Alert {
  readonly labels: Labels;
  readonly annotations: Labels;
  readonly state: 'pending' | 'firing';
  readonly activeAt: string;
  readonly value: string;
}

/** Parses a Prometheus duration such as `15s`, `2m` or `1d`. Returns `usual` if it is invalid. */
export function parsePrometheusDuration(text: unknown, usual: Micros): Micros {
  const days = /^(\d+)([dw])$/.exec(String(text));
  if (days) return Number(days[1]) * (days[2] === 'w' ? 7 : 1) * 86_400 * second;
  const given = tryParseDuration(String(text));
  return given === undefined ? usual : given / 1_000;
}

/** Expands `*` in a path's file name to the matching files. */
function meant({ fs }: Process, path: string): readonly string[] {
  const [, folder = '/', name = ''] = /^(.*)\/([^/]*)$/.exec(path) ?? [];
  if (!name.includes('*')) return [path];
  const pattern = new RegExp(`^${name.replace(/[.+^${}()|[\]\\]/g, '\\$&').replaceAll('*', '.*')}$`);
  return fs
    .list(folder || '/')
    .filter((one) => pattern.test(one))
    .map((one) => `${folder}/${one}`);
}

/** Reads the rule groups from the files that a configuration lists. */
export function readRuleGroups(process: Process, config: string, names: readonly string[]): readonly Group[] {
  const folder = config.replace(/\/[^/]*$/, '');
  return names
    .flatMap((name) => meant(process, normalizePath(name, folder)))
    .flatMap((file) => {
      const { groups } = (parse(process.fs.read(file) ?? '') ?? {}) as { readonly groups?: readonly Group[] };
      return (groups ?? []).map(({ name, rules }) => ({ name, file, rules: rules ?? [] }));
    });
}

const filled = (texts: Labels = {}, labels: Labels, value: number): Labels => {
  const functions = {
    humanize: { parameters: ['any'], more: false, run: (one: unknown) => String(Number(Number(one).toPrecision(4))) },
  } as const;
  const fill = (text: string): string => {
    try {
      const start = '{{$labels := .labels}}{{$value := .value}}';
      return new Template(start + text, { functions, missing: 'no value' }).execute({ labels, value });
    } catch {
      return text;
    }
  };
  return Object.fromEntries(Object.entries(texts).map(([name, text]) => [name, fill(String(text))]));
};

/** Formats a number in Go's exponent notation, such as `1e+00`. */
const short = (value: number): string => value.toExponential().replace(/e([+-])(\d)$/, 'e$10$2');

/** Tracks how long each alert has been active. */
export class Alerts {
  readonly #since = new Map<string, Micros>();

  /** Returns a rule's current alerts, or the reason in `trouble` if the rule can't be evaluated. */
  of(group: Group, rule: Rule, now: Micros, evaluate: (text: string) => Value): { alerts: Alert[]; trouble?: string } {
    const place = `${group.file} ${group.name} ${rule.alert} `;
    let found: Value;
    try {
      found = evaluate(rule.expr);
    } catch (error) {
      if (!(error instanceof QueryError)) throw error;
      return { alerts: [], trouble: messageOf(error) };
    }
    const samples: readonly Sample[] = typeof found === 'number' ? [] : found;
    const seen = new Set<string>();
    const alerts = samples.map(({ metric: { __name__: _, ...metric }, value }): Alert => {
      const labels = { alertname: rule.alert ?? '', ...metric, ...filled(rule.labels, metric, value) };
      const key = place + JSON.stringify(labels);
      seen.add(key);
      const since = this.#since.get(key) ?? now;
      this.#since.set(key, since);
      return {
        labels,
        annotations: filled(rule.annotations, metric, value),
        state: now - since >= parsePrometheusDuration(rule.for, 0) ? 'firing' : 'pending',
        activeAt: timestamp(since),
        value: short(value),
      };
    });
    for (const key of this.#since.keys()) if (key.startsWith(place) && !seen.has(key)) this.#since.delete(key);
    return { alerts };
  }
}
