import { alignTabs } from '../../formats/tabs';
import type { TemplateFunction } from '../../formats/template';
import { GoObject, Template, TemplateError } from '../../formats/template';
import type { Cli } from './cli';
import { CliError } from './errors';
import type { FlagValues } from './flags/flag-values';
import type { CliOutput } from './output';

/** What a list shows of one object: values by the names that templates use, some of them worked out when asked for. */
export type Row = Readonly<Record<string, unknown>>;

export interface Listing {
  /** Go's name for a row, as messages have it: `*service.serviceContext`. */
  readonly type: string;
  /** What stands over each column. */
  readonly headers: Readonly<Record<string, string>>;
  /** The formats behind `table` and `raw`. */
  readonly table: string;
  readonly raw?: string;
  /** With `--quiet`. */
  readonly quiet?: string;
  readonly rawQuiet?: string;
}

/** One row. Only lists whose rows have `labels` know `.Label`. */
export interface LabelledRow {
  readonly row: Row;
  readonly labels?: Readonly<Record<string, string>> | null;
}

/** The format that was asked for, that of the settings, or the table. */
export async function chosenFormat(cli: Cli, flags: FlagValues, setting: string): Promise<string> {
  if (flags.text('format') !== '') return flags.text('format');
  const configured = (await cli.settings())[setting];
  return !flags.is('quiet') && typeof configured === 'string' && configured !== '' ? configured : 'table';
}

/** The format that a choice stands for. */
export function formatOf(listing: Listing, chosen: string, quiet: boolean): string {
  if (chosen === 'table') return quiet ? (listing.quiet ?? '{{.ID}}') : `table ${listing.table}`;
  if (chosen === 'raw' && listing.raw !== undefined) return quiet ? (listing.rawQuiet ?? '') : listing.raw;
  return chosen;
}

/** Prints rows in a format: `json`, `table ...` or a template. Throws with Docker's text. */
export function printRows(output: CliOutput, listing: Listing, format: string, rows: readonly LabelledRow[]): void {
  const isTable = format.startsWith('table');
  const text = format === 'json' ? '{{json .}}' : isTable ? format.slice('table'.length) : format;
  const clean = text
    .replace(/^ +| +$/g, '')
    .replaceAll('\\t', '\t')
    .replaceAll('\\n', '\n');
  const template = parsed(clean);
  const lines = rows.map((one) => {
    const label = (name: string) => one.labels?.[name] ?? '';
    return executed(template, new GoObject(listing.type, one.row, 'labels' in one ? { Label: label } : {}));
  });
  const body = lines.map((line) => `${line}\n`).join('');
  if (!isTable) output.out(body);
  else output.out(alignTabs(`${header(clean, listing)}\n${body}`, { least: 10, padding: 3 }));
}

function parsed(text: string): Template {
  try {
    return new Template(text);
  } catch (error) {
    throw told(error);
  }
}

function executed(template: Template, data: unknown): string {
  try {
    return template.execute(data);
  } catch (error) {
    throw told(error);
  }
}

function told(error: unknown): unknown {
  return error instanceof TemplateError ? new CliError(`template parsing error: ${error.message}`) : error;
}

/**
 * Runs a template over nothing, as `docker ps` does to find out which fields it wants. Throws with Docker's text when it can
 * not work.
 */
export function checkFormat(format: string, { type, headers }: Listing): ReadonlySet<string> {
  const used = new Set<string>();
  const fields = Object.keys(headers).map((name) => {
    const empty = () => {
      used.add(name);
      return '';
    };
    return [name, empty] as const;
  });
  let template: Template;
  try {
    template = new Template(format);
  } catch (error) {
    if (error instanceof TemplateError) throw new CliError(`failed to parse template: ${error.message}`);
    throw error;
  }
  try {
    template.execute(new GoObject(type, Object.fromEntries(fields), { Label: (_name) => '' }));
  } catch (error) {
    if (error instanceof TemplateError) throw new CliError(`failed to execute template: ${error.message}`);
    throw error;
  }
  return used;
}

/** Names of columns; one that is not there is empty. */
class Headers extends GoObject {
  override get(name: string): readonly [unknown] {
    return [super.get(name)[0]];
  }
}

/** The template over the names of columns, as far as it goes; functions leave them as they are. */
function header(text: string, { headers }: Listing): string {
  const same: TemplateFunction = { parameters: ['string'], more: true, run: (name) => name };
  const functions = Object.fromEntries(
    ['json', 'split', 'join', 'title', 'lower', 'upper', 'truncate'].map((name) => [name, same]),
  );
  const Label = (name: string) => name.split('.').at(-1)!.replace(/[-_]/g, ' ');
  try {
    return new Template(text, { functions }).execute(new Headers('formatter.SubHeaderContext', headers, { Label }));
  } catch (error) {
    if (error instanceof TemplateError) return error.written;
    throw error;
  }
}
