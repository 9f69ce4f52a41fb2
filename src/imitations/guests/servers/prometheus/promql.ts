import type { Match as Found } from '../../../../simulation/unix/library/expression';
import { Expression } from '../../../../simulation/unix/library/expression';
import { bucketQuantile, quantile } from './quantiles';

export type Labels = Readonly<Record<string, string>>;

export interface Sample {
  readonly metric: Labels;
  readonly value: number;
}

/** The result of a PromQL expression: a number, or samples with their labels. */
export type Value = number | readonly Sample[];

/** The error for a query that is invalid or isn't simulated. */
export class QueryError extends Error {}

const unknown = (what: string): QueryError => new QueryError(`the simulated Prometheus doesn't know ${what}`);

/** The binary operators, from lowest to highest precedence. Comparisons filter samples. */
const levels = [['or'], ['and', 'unless'], ['==', '!=', '<=', '>=', '<', '>'], ['+', '-'], ['*', '/', '%'], ['^']];

const numeric: Readonly<Record<string, (a: number, b: number) => number>> = {
  '+': (a, b) => a + b,
  '-': (a, b) => a - b,
  '*': (a, b) => a * b,
  '/': (a, b) => a / b,
  '%': (a, b) => a % b,
  '^': (a, b) => a ** b,
};

const compares: Readonly<Record<string, (a: number, b: number) => boolean>> = {
  '==': (a, b) => a === b,
  '!=': (a, b) => a !== b,
  '<=': (a, b) => a <= b,
  '>=': (a, b) => a >= b,
  '<': (a, b) => a < b,
  '>': (a, b) => a > b,
};

export const sum = (values: readonly number[]): number => values.reduce((all, one) => all + one, 0);

function variance(values: readonly number[]): number {
  const mean = sum(values) / values.length;
  return sum(values.map((one) => (one - mean) ** 2)) / values.length;
}

const aggregates: Readonly<Record<string, (values: readonly number[]) => number>> = {
  sum,
  count: (values) => values.length,
  avg: (values) => sum(values) / values.length,
  max: (values) => Math.max(...values),
  min: (values) => Math.min(...values),
  group: () => 1,
  stdvar: variance,
  stddev: (values) => Math.sqrt(variance(values)),
};

/** Matches the aggregations that take a number or a label as their first argument. */
const withParameter = /^(?:topk|bottomk|quantile|count_values)$/;

const ofDate = (part: (date: Date) => number) => (value: number) => part(new Date(value * 1_000));

/** The PromQL functions that map each sample's value. A function's `length` is its number of required arguments. */
const functions: Readonly<Record<string, (value: number, ...more: number[]) => number>> = {
  abs: Math.abs,
  ceil: Math.ceil,
  floor: Math.floor,
  round: (value, step = 1) => Math.floor(value * (1 / step) + 0.5) / (1 / step),
  sqrt: Math.sqrt,
  exp: Math.exp,
  ln: Math.log,
  log2: Math.log2,
  log10: Math.log10,
  sgn: Math.sign,
  clamp: (value, least, most) => Math.max(least, Math.min(most, value)),
  clamp_min: Math.max,
  clamp_max: Math.min,
};

/** The PromQL functions that take a time, which defaults to now. */
const ofTime: typeof functions = {
  minute: ofDate((date) => date.getUTCMinutes()),
  hour: ofDate((date) => date.getUTCHours()),
  day_of_week: ofDate((date) => date.getUTCDay()),
  day_of_month: ofDate((date) => date.getUTCDate()),
  month: ofDate((date) => date.getUTCMonth() + 1),
  year: ofDate((date) => date.getUTCFullYear()),
};

/** Parses a number from a metrics page or a label, including `Inf` and `NaN`. */
export const readNumber = (text = 'NaN'): number => Number(text.replace(/inf$/i, 'Infinity'));

/** Formats a number as Prometheus's API does. */
export const numberText = (value: number): string =>
  String(value)
    .replace(/^I/, '+I')
    .replace('inity', '')
    .replace(/(?<=e-)(?=\d$)/, '0');

/** Compiles a label matcher such as `=~"a.*"` into a predicate. Throws a `QueryError` if it is invalid. */
export function matcher(sign: string, text: string): (value: string) => boolean {
  if (!/^(?:=|!=|=~|!~)$/.test(sign)) throw unknown(`"${sign}"`);
  const pattern = /~/.test(sign) ? anchoredPattern(text) : undefined;
  return (value) => (pattern?.test(value) ?? value === text) === (sign[0] === '=');
}

/**
 * Compiles a regular expression in Prometheus's dialect, anchored to the whole value. Throws a `QueryError` if it is
 * invalid.
 */
export function anchoredPattern(pattern: string): Expression {
  try {
    return Expression.of(`^(?s:${pattern})$`, { first: true });
  } catch {
    throw unknown(`the pattern "${pattern}"`);
  }
}

/** Expands `$1` and `${1}` in a replacement string with the groups of a match. */
export const expandGroups = (replacement: string, { groups }: Found): string =>
  replacement.replace(
    /\$(?:\{(\w+)\}|(\w+))/g,
    (_, braced?: string, plain?: string) => groups[Number(braced ?? plain)] ?? '',
  );

/** Returns a sample's labels without the metric name. */
const plain = ({ __name__: _, ...labels }: Labels): Labels => labels;

const only = (labels: Labels, names: readonly string[], isWithout: boolean): Labels =>
  Object.fromEntries(Object.entries(plain(labels)).filter(([name]) => names.includes(name) !== isWithout));

const keyOf = (labels: Labels): string => JSON.stringify(Object.entries(labels).sort());

export const unquoted = (word: string): string =>
  word[0] === '`' ? word.slice(1, -1) : word.slice(1, -1).replace(/\\(.)/g, '$1');

/** Sorts samples by value, with NaN last. */
const sorted = (samples: readonly Sample[], isDown: boolean): Sample[] =>
  samples.toSorted(
    (a, b) => +Number.isNaN(a.value) - +Number.isNaN(b.value) || (a.value - b.value) * (isDown ? -1 : 1),
  );

function grouped(all: readonly Sample[], labelsOf: (sample: Sample) => Labels) {
  const groups = new Map<string, { readonly metric: Labels; readonly samples: Sample[] }>();
  for (const one of all) {
    const metric = labelsOf(one);
    const group = groups.get(keyOf(metric)) ?? { metric, samples: [] };
    group.samples.push(one);
    groups.set(keyOf(metric), group);
  }
  return [...groups.values()];
}

/** Returns the labels that `absent` copies from its argument, if the argument is a single selector. */
function namedLabels(words: readonly string[]): Labels {
  if (words[2] !== '{' || words.indexOf('}') !== words.length - 2) return {};
  return Object.fromEntries(
    words.flatMap((word, at) => (word === '=' ? [[words[at - 1], unquoted(words[at + 1]!)]] : [])),
  );
}

/** Applies `label_replace` or `label_join` to a sample's labels. */
function withLabel(name: string, labels: Labels, [target = '', text = '', ...more]: readonly string[]): Labels {
  const found = name === 'label_join' ? undefined : anchoredPattern(more[1] ?? '').find(labels[more[0] ?? ''] ?? '');
  const value =
    name === 'label_join' ? more.map((one) => labels[one] ?? '').join(text) : found && expandGroups(text, found);
  if (value === undefined) return labels;
  return Object.fromEntries(Object.entries({ ...labels, [target]: value }).filter(([, one]) => one !== ''));
}

/** The vector matching clause of a binary operator, such as `on (a) group_left (b)`. */
interface Match {
  readonly names: readonly string[];
  readonly isWithout: boolean;
  readonly many?: 'group_left' | 'group_right' | undefined;
  readonly taken: readonly string[];
}

/**
 * Returns a metric's samples from one range ago, such as `5m`, and the range in seconds. `samples` is undefined until
 * the metric has been scraped twice. Throws a `QueryError`.
 */
export type Past = (
  name: string,
  range: string,
) => { readonly samples: readonly Sample[] | undefined; readonly seconds: number };

/** Evaluates PromQL over current values and the growth of counters. Other past values aren't known. */
export class Query {
  readonly #words: readonly string[];
  #next = 0;

  constructor(
    text: string,
    private readonly samples: (name: string) => readonly Sample[],
    private readonly now: number,
    private readonly past?: Past,
  ) {
    this.#words =
      text
        .replace(/#.*/g, '')
        .match(
          /"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'|`[^`]*`|(?:\d+(?:\.\d+)?|\.\d+)(?:e[+-]?\d+)?\b|[a-zA-Z_:][\w:]*|=~|!~|[!=<>]=|\S/g,
        ) ?? [];
  }

  /** Evaluates the query. Throws a `QueryError` if it is invalid or isn't simulated. */
  evaluate(): Value {
    const value = this.#binary(0);
    if (this.#next < this.#words.length) throw unknown(`"${this.#words[this.#next]}"`);
    return value;
  }

  #take(...words: readonly string[]): string | undefined {
    // Keywords are case-insensitive.
    const word = this.#words[this.#next]?.toLowerCase();
    if (word === undefined || !words.includes(word)) return undefined;
    this.#next++;
    return word;
  }

  #need(word: string): void {
    if (!this.#take(word)) throw unknown(`"${this.#words[this.#next] ?? 'the end'}" in place of "${word}"`);
  }

  /** Parses a list of label names such as `(a, b)`. */
  #names(): readonly string[] {
    const names: string[] = [];
    this.#need('(');
    while (!this.#take(')')) {
      names.push(this.#words[this.#next++] ?? '');
      if (!this.#take(',') && this.#words[this.#next] !== ')') throw unknown('this list of labels');
    }
    return names;
  }

  #match(): Match {
    const way = this.#take('on', 'ignoring');
    const names = way ? this.#names() : [];
    const many = this.#take('group_left', 'group_right') as Match['many'];
    const taken = many && this.#words[this.#next] === '(' ? this.#names() : [];
    return { names, isWithout: way !== 'on', many, taken };
  }

  #binary(level: number): Value {
    const operators = levels[level];
    if (!operators) return this.#unary();
    let left = this.#binary(level + 1);
    for (let operator = this.#take(...operators); operator; operator = this.#take(...operators)) {
      const isBool = this.#take('bool') !== undefined;
      const match = this.#match();
      left = combined(operator, left, this.#binary(operator === '^' ? level : level + 1), match, isBool);
    }
    return left;
  }

  #unary(): Value {
    if (this.#take('+')) return this.#unary();
    if (this.#take('-'))
      return combined('*', -1, this.#binary(levels.length - 1), { names: [], isWithout: true, taken: [] }, false);
    if (this.#take('(')) {
      const value = this.#binary(0);
      this.#need(')');
      return value;
    }
    const word = this.#words[this.#next++] ?? '';
    const lower = word.toLowerCase();
    if (/^(?:\.?\d|inf$|nan$)/.test(lower)) return readNumber(word);
    if (Object.hasOwn(aggregates, lower) || withParameter.test(lower)) return this.#aggregate(lower);
    if (this.#words[this.#next] === '(') return this.#call(word);
    if (!/^[a-zA-Z_:{]/.test(word)) throw unknown(`"${word}"`);
    if (word === '{') this.#next--;
    const samples = this.#selected(word === '{' ? undefined : word);
    if (this.#take('[', 'offset', '@')) throw unknown('values of the past');
    return samples;
  }

  /** Parses and evaluates the parenthesized arguments of a call. */
  #arguments(): (Value | string)[] {
    const all: (Value | string)[] = [];
    this.#need('(');
    if (this.#take(')')) return all;
    do all.push(/^["'`]./.test(this.#words[this.#next] ?? '') ? unquoted(this.#words[this.#next++]!) : this.#binary(0));
    while (this.#take(','));
    this.#need(')');
    return all;
  }

  #aggregate(name: string): Value {
    let way = this.#take('by', 'without');
    let names = way ? this.#names() : [];
    const given = this.#arguments();
    const after = way ? undefined : this.#take('by', 'without');
    if (after) [way, names] = [after, this.#names()];
    const parameter = withParameter.test(name) ? given.shift() : 0;
    const [value] = given;
    if (
      typeof value !== 'object' ||
      given.length > 1 ||
      typeof parameter !== (name === 'count_values' ? 'string' : 'number')
    )
      throw unknown(`these arguments of ${name}()`);
    const groups = grouped(value, (one) => ({
      ...(way && only(one.metric, names, way === 'without')),
      ...(typeof parameter === 'string' && { [parameter]: numberText(one.value) }),
    }));
    return groups.flatMap(({ metric, samples }) => {
      if (name.endsWith('k')) return sorted(samples, name === 'topk').slice(0, Math.max(0, Number(parameter)));
      const values = samples.map((one) => one.value);
      if (name === 'quantile') return { metric, value: quantile(Number(parameter), values) };
      return { metric, value: (aggregates[name] ?? aggregates.count!)(values) };
    });
  }

  #call(name: string): Value {
    if (/^(?:i?rate|increase)$/.test(name)) return this.#growth(name);
    const work = [functions, ofTime].find((all) => Object.hasOwn(all, name))?.[name];
    if (!work && !/^(?:absent|histogram_quantile|label_(?:join|replace)|scalar|sort|sort_desc|time|vector)$/.test(name))
      throw unknown(`${name}()`);
    const from = this.#next;
    const [value = ofTime[name] && [{ metric: {}, value: this.now }], ...more] = this.#arguments();
    if (name === 'time' && value === undefined) return this.now;
    if (name === 'vector' && typeof value === 'number') return [{ metric: {}, value }];
    if (name === 'histogram_quantile' && typeof value === 'number' && typeof more[0] === 'object')
      return grouped(
        more[0].filter(({ metric }) => metric.le),
        ({ metric }) => only(metric, ['le'], true),
      ).map(({ metric, samples }) => ({
        metric,
        value: bucketQuantile(
          value,
          samples.map((one) => [readNumber(one.metric.le), one.value]),
        ),
      }));
    if (typeof value === 'object') {
      if (name === 'absent')
        return value.length > 0 ? [] : [{ metric: namedLabels(this.#words.slice(from, this.#next)), value: 1 }];
      if (name === 'scalar') return value.length === 1 ? value[0]!.value : Number.NaN;
      if (name.startsWith('sort')) return sorted(value, name === 'sort_desc');
      if (name.startsWith('label_') && more.length > 1 && more.every((one) => typeof one === 'string'))
        return value.map((one) => ({ ...one, metric: withLabel(name, one.metric, more) }));
      if (work && more.length + 1 >= work.length && more.every((one) => typeof one === 'number'))
        return value.map((one) => ({ metric: plain(one.metric), value: work(one.value, ...more) }));
    }
    throw unknown(`these arguments of ${name}()`);
  }

  /**
   * Evaluates `rate`, `irate` or `increase`. A counter that appeared within the range is assumed to have started at 0.
   */
  #growth(kind: string): Value {
    this.#need('(');
    const name = this.#words[this.#next++] ?? '';
    const present = this.#selected(name);
    this.#need('[');
    let range = '';
    while (!this.#take(']') && this.#next < this.#words.length) range += this.#words[this.#next++];
    this.#need(')');
    if (!this.past || !/_(?:bucket|count|sum|total)$/.test(name)) throw unknown(`${kind}() of ${name}`);
    const { samples, seconds } = this.past(name, kind === 'irate' ? '15s' : range);
    const before = new Map(samples?.map(({ metric, value }) => [keyOf(metric), value]));
    return (samples ? present : []).map(({ metric, value }) => ({
      metric: plain(metric),
      value: Math.max(0, value - (before.get(keyOf(metric)) ?? 0)) / (kind === 'increase' ? 1 : seconds),
    }));
  }

  #selected(name: string | undefined): readonly Sample[] {
    const wanted: ((labels: Labels) => boolean)[] = [];
    if (this.#take('{'))
      while (!this.#take('}')) {
        const [label = '', sign = '', quoted = ''] = this.#words.slice(this.#next, this.#next + 3);
        const fits = matcher(sign, unquoted(quoted));
        this.#next += 3;
        wanted.push((labels) => fits(labels[label] ?? ''));
        this.#take(',');
      }
    if (name === undefined) throw unknown('selectors without a name');
    return this.samples(name).filter(({ metric }) => wanted.every((fits) => fits(metric)));
  }
}

function combined(operator: string, left: Value, right: Value, match: Match, isBool: boolean): Value {
  const compare = compares[operator];
  const work = (a: number, b: number): number => (compare ? Number(compare(a, b)) : numeric[operator]!(a, b));
  if (typeof left === 'number' && typeof right === 'number') return work(left, right);
  /** Computes the result for one sample, or undefined if a comparison drops it. */
  const result = (sample: Sample, a: number, b: number, metric = plain(sample.metric)): Sample | undefined => {
    if (!compare || isBool) return { metric, value: work(a, b) };
    return compare(a, b) ? sample : undefined;
  };
  const kept = (samples: readonly (Sample | undefined)[]) => samples.filter((one) => one !== undefined);
  if (typeof right === 'number') return kept((left as readonly Sample[]).map((one) => result(one, one.value, right)));
  if (typeof left === 'number') return kept(right.map((one) => result(one, left, one.value)));
  const sideOf = ({ metric }: Sample): string => keyOf(only(metric, match.names, match.isWithout));
  const others = new Map(right.map((one) => [sideOf(one), one]));
  if (operator === 'and') return left.filter((one) => others.has(sideOf(one)));
  if (operator === 'unless') return left.filter((one) => !others.has(sideOf(one)));
  if (operator === 'or') {
    const own = new Set(left.map(sideOf));
    return [...left, ...right.filter((one) => !own.has(sideOf(one)))];
  }
  const isRight = match.many === 'group_right';
  const singles = isRight ? new Map(left.map((one) => [sideOf(one), one])) : others;
  return kept(
    (isRight ? right : left).map((one) => {
      const other = singles.get(sideOf(one));
      if (!other) return undefined;
      const more = Object.fromEntries(match.taken.map((name) => [name, other.metric[name] ?? '']));
      const labels = match.many ? { ...plain(one.metric), ...more } : only(one.metric, match.names, match.isWithout);
      if (isRight) return result({ ...one, value: other.value }, other.value, one.value, labels);
      return result(one, one.value, other.value, labels);
    }),
  );
}
