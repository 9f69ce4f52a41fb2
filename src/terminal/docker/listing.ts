import { alignTabs } from '../../formats/tabs';
import type { TemplateFunction } from '../../formats/template';
import { GoObject, Template, TemplateError } from '../../formats/template';
import type { Cli } from './cli';
import { CliError } from './errors';
import type { FlagValues } from './flags/flag-values';
import type { CliOutput } from './output';

/**
 * One row of a list command: its values by template field name. A value may be a function that computes it on demand.
 */
export type Row = Readonly<Record<string, unknown>>;

export interface Listing {
  /** The row's Go type for error messages, such as `*service.serviceContext`. */
  readonly type: string;
  /** The column headers, by field name. */
  readonly headers: Readonly<Record<string, string>>;
  /** The templates for the `table` and `raw` formats. */
  readonly table: string;
  readonly raw?: string;
  /** The template for `--quiet`. Defaults to `{{.ID}}`. */
  readonly quiet?: string;
  readonly rawQuiet?: string;
}

/** A row with its labels. Templates can use `.Label` only if the row has `labels`. */
export interface LabelledRow {
  readonly row: Row;
  readonly labels?: Readonly<Record<string, string>> | null;
}

/** Returns the format from `--format`, or else from the CLI's settings, or else `table`. */
export async function chosenFormat(cli: Cli, flags: FlagValues, setting: string): Promise<string> {
  if (flags.text('format') !== '') return flags.text('format');
  const configured = (await cli.settings())[setting];
  return !flags.is('quiet') && typeof configured === 'string' && configured !== '' ? configured : 'table';
}

/** Expands the format names `table` and `raw` to their templates. Returns any other format unchanged. */
export function expandFormat(listing: Listing, chosen: string, quiet: boolean): string {
  if (chosen === 'table') return quiet ? (listing.quiet ?? '{{.ID}}') : `table ${listing.table}`;
  if (chosen === 'raw' && listing.raw !== undefined) return quiet ? (listing.rawQuiet ?? '') : listing.raw;
  return chosen;
}

/** Prints rows in a format: `json`, `table ...` or a template. Throws with Docker's error message. */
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
 * Runs a template on an empty row, as `docker ps` does, and returns the fields that it uses. Throws with Docker's error
 * message if the template is invalid.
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

/** The column headers as template data. An unknown field is empty instead of an error. */
class Headers extends GoObject {
  override get(name: string): readonly [unknown] {
    return [super.get(name)[0]];
  }
}

/**
 * Renders a table's header row by running the template on the column names, up to the first error. Template functions
 * such as `lower` leave the names unchanged.
 */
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
