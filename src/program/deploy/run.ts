// What the steps of one run of `deploy` share, and how they talk to the user.
import type { EngineClient } from '../../client/engine-client';
import { redactedHost } from '../../client/node/endpoint';
import type { Ownership } from '../../deploy/ownership';
import type { RunSettings } from '../../deploy/run';
import { breakLongLines } from '../../formats/long-lines';
import { escapeCiCommands, oneLine } from '../../formats/one-line';
import { quoteIfNeeded } from '../../formats/words';
import type { Gate } from '../../problems/gate';
import type { Judgement } from '../../problems/judgement';
import type { JudgedPlan } from '../../trials/plan/plan';
import { reportMarkdown } from '../../trials/report/markdown';
import type { Report } from '../../trials/report/report';
import { reportText } from '../../trials/report/text';
import type { OptionValues } from '../options/read';
import { lineWidth, paletteOf } from '../palette';

export type Values = OptionValues<'deploy'>;

export interface Run {
  /** The options, with the project file's settings for those that the user has left out. */
  readonly values: Values;
  readonly client: EngineClient;
  readonly gate: Gate;
  readonly ignored: readonly string[];
  readonly settings: RunSettings;
  /** Collects the judgements of all plans and waits, to find the values of `--accept` that match none. */
  readonly judgements: Judgement[];
  /** Aborts at Ctrl-C. */
  readonly signal: AbortSignal;
  /** The stacks whose releases haven't ended yet. */
  readonly owned: Map<string, Ownership>;
  /** The lines below the results so far. */
  readonly printed: Set<string>;
  /** The plan of each stack's rollback, as far as the output may show it. */
  readonly rollbackPlans: Map<string, JudgedPlan>;
  /** What the last plan of the files rests on. */
  basis?: Report['basis'];
  /** True if the user has taken an offered edit instead of the deployment. */
  hasEditedFiles?: boolean;
}

export function clearProgress(): void {
  if (process.stderr.isTTY) process.stderr.write('\r\x1b[K');
}

/** With JSON, the standard output has only that. */
export function printReport({ values }: Run, report: Report): void {
  const stream = values.format === 'json' ? process.stderr : process.stdout;
  const text =
    values.format === 'markdown'
      ? reportMarkdown(report)
      : breakLongLines(reportText(report, paletteOf(stream)), lineWidth());
  clearProgress();
  stream.write(escapeCiCommands(`${text}\n`));
}

/** The standard output has only the reports. */
export function tell(...lines: readonly string[]): void {
  if (lines.length > 0) clearProgress();
  process.stderr.write(escapeCiCommands(lines.map((line) => `${oneLine(line)}\n`).join('')));
}

export const canAsk = ({ yes }: Values): boolean => !yes && process.stdin.isTTY === true;

export const swarmName = ({ context, host = '' }: Pick<Values, 'context' | 'host'>): string =>
  context ?? redactedHost(host);

export const swarmOption = (values: Pick<Values, 'context' | 'host'>): string =>
  `${values.host === undefined ? '--context' : '--host'} ${quoteIfNeeded(swarmName(values))}`;

/** Without `to`, the command takes back a release that has failed or is unfinished. */
export function rollbackCommand({ values }: Run, stack: string, to?: number | 'previous'): string {
  const target = to === undefined ? '' : ` --to ${to}`;
  return `swarmscope deploy --rollback${target} ${swarmOption(values)} --stack ${quoteIfNeeded(stack)}`;
}
