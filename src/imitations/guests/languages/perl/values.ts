// A Perl scalar value. This file also has the operators and functions on scalars.
import { bytesOf } from '../../../../formats/octets';
import { second } from '../../../../simulation/runtime';
import { formatted } from '../../../../simulation/unix/awk/functions';
import { awkText, numberOf } from '../../../../simulation/unix/awk/values';
import type { Process } from '../../../../simulation/unix/process';
import { formatPrintfFloat } from '../../../../simulation/unix/programs/text/printf';

export type Scalar = number | string | undefined;

/** The state of a running Perl program. */
export interface State {
  readonly process: Process;
  /** The scalar variables by name, including `_`, `.` and `\`. Hash elements have keys such as `ENV{HOME`. */
  readonly scalars: Map<string, Scalar>;
  readonly lists: Record<'ARGV' | 'F', string[]>;
  /** The groups of the last match, starting with the whole match. */
  groups: readonly Scalar[];
  write(text: string): void;
}

/** Thrown to exit the program with a status or, without one, to skip to the next input line. */
export class Leave {
  constructor(readonly status?: number) {}
}

const digits = (value: number): string => formatPrintfFloat('g', value, 15);
export const scalarToString = (value: Scalar): string => awkText(value, digits);
export const isTrue = (value: Scalar): boolean => Boolean(value) && value !== '0';
export const perlBoolean = (value: boolean): Scalar => (value ? 1 : '');

/** The maximum length of a string, in characters. */
const longest = 2 ** 26;

export function repeatWithinLimit(value: string, times = 1): string {
  if (value.length * times > longest) throw new Error('a text of more than 64 MiB');
  return value.repeat(times);
}

function divisor(value: number): number {
  if (value === 0) throw new Error('a division by zero');
  return value;
}

/** Throws for a character code above 127, because simulated strings hold characters while Perl's hold bytes. */
function ascii(code: number): number {
  if (code > 127) throw new Error('a byte beyond ASCII');
  return code;
}

type Operator = (left: Scalar, right: Scalar) => Scalar;
const ofNumbers =
  (work: (left: number, right: number) => Scalar): Operator =>
  (left, right) =>
    work(numberOf(left), numberOf(right));

export const operators: Readonly<Record<string, Operator>> = {
  '+': ofNumbers((a, b) => a + b),
  '-': ofNumbers((a, b) => a - b),
  '*': ofNumbers((a, b) => a * b),
  '/': ofNumbers((a, b) => a / divisor(b)),
  '%': ofNumbers((a, b) => Math.trunc(a) - Math.trunc(b) * Math.floor(Math.trunc(a) / divisor(Math.trunc(b)))),
  '==': ofNumbers((a, b) => perlBoolean(a === b)),
  '!=': ofNumbers((a, b) => perlBoolean(a !== b)),
  '<': ofNumbers((a, b) => perlBoolean(a < b)),
  '>': ofNumbers((a, b) => perlBoolean(a > b)),
  '<=': ofNumbers((a, b) => perlBoolean(a <= b)),
  '>=': ofNumbers((a, b) => perlBoolean(a >= b)),
  eq: (a, b) => perlBoolean(scalarToString(a) === scalarToString(b)),
  ne: (a, b) => perlBoolean(scalarToString(a) !== scalarToString(b)),
  '.': (a, b) => repeatWithinLimit(scalarToString(a) + scalarToString(b)),
  x: (a, b) => repeatWithinLimit(scalarToString(a), Math.max(0, numberOf(b))),
};

export const quotemeta = (value: string): string => value.replace(/[^\w\x80-\uffff]/g, '\\$&');

/** Perl functions with one argument, which defaults to `$_`. */
export const unaryFunctions = new Map<string, (value: Scalar) => Scalar>([
  ['abs', (value) => Math.abs(numberOf(value))],
  ['chr', (value) => String.fromCharCode(ascii(numberOf(value)))],
  ['defined', (value) => perlBoolean(value !== undefined)],
  ['exists', (value) => perlBoolean(value !== undefined)],
  ['hex', (value) => Number.parseInt(scalarToString(value), 16) || 0],
  ['int', (value) => Math.trunc(numberOf(value))],
  ['lc', (value) => scalarToString(value).replace(/[A-Z]+/g, (word) => word.toLowerCase())],
  ['length', (value) => bytesOf(scalarToString(value)).length],
  ['ord', (value) => ascii(scalarToString(value).charCodeAt(0) || 0)],
  ['uc', (value) => scalarToString(value).replace(/[a-z]+/g, (word) => word.toUpperCase())],
]);

const sprintf = ([format, ...values]: readonly Scalar[]) => formatted(scalarToString(format), values, digits);

function print({ scalars, write }: State, values: readonly Scalar[], end: Scalar): Scalar {
  write([...(values.length > 0 ? values : [scalars.get('_')]), end].map(scalarToString).join(''));
  return 1;
}

/** Perl functions that take a list of arguments. */
export const listFunctions = new Map<string, (values: readonly Scalar[], state: State) => Scalar>([
  ['print', (values, state) => print(state, values, state.scalars.get('\\'))],
  ['printf', (values, state) => print(state, [sprintf(values)], '')],
  ['say', (values, state) => print(state, values, '\n')],
  ['sprintf', sprintf],
  [
    'exit',
    ([status]) => {
      throw new Leave(numberOf(status) & 0xff);
    },
  ],
]);

/** Perl functions without arguments. */
export const nullaryFunctions = new Map<string, (state: State) => Scalar>([
  ['Time::HiRes::time', ({ process }) => process.sim.now / second],
  ['time', ({ process }) => Math.floor(process.sim.now / second)],
  ['shift', ({ lists }) => lists.ARGV.shift()],
  [
    'next',
    () => {
      throw new Leave();
    },
  ],
  [
    'chomp',
    ({ scalars }) => {
      const line = scalarToString(scalars.get('_'));
      const count = Number(scalars.has('/') && line.endsWith('\n'));
      scalars.set('_', line.slice(0, line.length - count));
      return count;
    },
  ],
]);
