// Parses InfluxDB's line protocol, and turns points into the rows of a simple SELECT.

export type Value = string | number | boolean;
type Pairs = readonly (readonly [name: string, value: Value])[];

export interface Point {
  readonly name: string;
  /** The tags, sorted by name. */
  readonly tags: Pairs;
  readonly fields: Pairs;
  /** Nanoseconds since 1970, as a string because a number would lose digits. */
  readonly time: string;
}

/** Nanoseconds per time unit, keyed by the unit's name in durations and in the `precision` and `epoch` parameters. */
export const nanosecondsPerUnit: ReadonlyMap<string, number> = new Map(
  Object.entries({ n: 1, ns: 1, u: 1e3, ms: 1e6, s: 1e9, m: 60e9, h: 3_600e9, d: 86_400e9, w: 604_800e9 }),
);

const plain = (text: string): string => text.replace(/\\([ ,=])/g, '$1');
const compare = <T>(a: T, b: T): number => (a < b ? -1 : a > b ? 1 : 0);

function valueIn(text: string): Value | undefined {
  if (/^".*"$/.test(text)) return text.slice(1, -1).replace(/\\(["\\])/g, '$1');
  if (/^(?:[tTfF]|true|True|TRUE|false|False|FALSE)$/.test(text)) return /^t/i.test(text);
  const number = /^-?(?:\d+i|(?:\d+(?:\.\d*)?|\.\d+)(?:[eE][-+]?\d+)?)$/.test(text) && Number.parseFloat(text);
  return Number.isFinite(number) ? number : undefined;
}

/** Parses one line of line protocol. Returns the point, or an error message. */
export function readPoint(line: string, unit: number, now: bigint): Point | string {
  const [, head = '', set = '', time = ''] =
    /^((?:\\.|[^\\ ])*) *((?:\\.|="(?:\\.|[^"\\])*"|[^\\ ])*) *(.*)$/s.exec(line) ?? [];
  const pairsIn = (text: string) =>
    (text.match(/(?:\\.|="(?:\\.|[^"\\])*"|[^\\,])+/g) ?? []).map((pair) => {
      const [, name = '', value = ''] = /^((?:\\.|[^\\=])*)=?(.*)$/s.exec(pair) ?? [];
      return [plain(name), value] as const;
    });
  const [name = ''] = /^(?:\\.|[^\\,])*/.exec(head) ?? [];
  const [tags, given] = [pairsIn(head.slice(name.length)), pairsIn(set)];
  if (!name) return 'missing measurement';
  if (tags.some(([, value]) => !value)) return 'missing tag value';
  if (given.length === 0) return 'missing fields';
  const fields: [string, Value][] = [];
  for (const [key, text] of given) {
    const value = valueIn(text);
    if (!key || !text) return 'invalid field format';
    if (value === undefined) return /^[-\d.]/.test(text) ? 'invalid number' : 'invalid boolean';
    fields.push([key, value]);
  }
  if (!/^(?:-?\d{1,19})?$/.test(time)) return 'bad timestamp';
  const at = time ? BigInt(time) * BigInt(unit) : now - (now % BigInt(unit));
  if (at >= 2n ** 63n || at <= -(2n ** 63n)) return 'time outside range -9223372036854775806 - 9223372036854775806';
  const sorted = tags.map(([key, value]) => [key, plain(value)] as const).sort(([a], [b]) => compare(a, b));
  return { name: plain(name), tags: sorted, fields, time: String(at) };
}

/** Merges two lists of points, combining those with the same name, tags and time. */
export function mergePoints(old: readonly Point[], added: readonly Point[]): Point[] {
  const all = new Map<string, Point>();
  for (const point of [...old, ...added]) {
    const key = JSON.stringify([point.name, point.tags, point.time]);
    const before = all.get(key);
    all.set(key, before ? { ...point, fields: [...new Map([...before.fields, ...point.fields])] } : point);
  }
  return [...all.values()];
}

/**
 * Formats a time as an ISO string, or as `{ epoch }` if a unit is given. The response prints an `epoch` as a bare
 * number.
 */
function shownTime(time: bigint, unit: number | undefined): string | { readonly epoch: string } {
  if (unit) return { epoch: String(time / BigInt(unit)) };
  const part = ((time % 1_000_000_000n) + 1_000_000_000n) % 1_000_000_000n;
  const seconds = new Date(Number((time - part) / 1_000_000n)).toISOString().slice(0, 19);
  return `${seconds}${`.${String(part).padStart(9, '0')}`.replace(/\.?0*$/, '')}Z`;
}

/**
 * Returns the columns and rows for the `wanted` names, or for all names. Skips points that have none of the wanted
 * fields.
 */
export function selectPoints(
  points: readonly Point[],
  wanted: readonly string[] | undefined,
  limit: number,
  unit?: number,
) {
  const all = () => new Set(points.flatMap(({ tags, fields }) => [...tags, ...fields].map(([name]) => name)));
  const names = (wanted ?? [...all()].sort()).filter((name) => name !== 'time');
  const values = points
    .filter(({ fields }) => fields.some(([name]) => names.includes(name)))
    .sort((a, b) => compare(BigInt(a.time), BigInt(b.time)) || compare(a.tags.join(), b.tags.join()))
    .slice(0, limit || undefined)
    .map(({ tags, fields, time }) => {
      const own = new Map([...tags, ...fields]);
      return [shownTime(BigInt(time), unit), ...names.map((name) => own.get(name) ?? null)];
    });
  return { columns: ['time', ...names], values };
}
