import { compactJson, indentJson, marshal } from '../../formats/json';
import { GoNumber, Template, TemplateError, typedList } from '../../formats/template';
import { CliError } from './errors';
import type { CliOutput } from './output';

/**
 * An inspected object: its typed value for templates, and the engine's raw JSON for commands that print it unchanged.
 */
export interface Found {
  readonly value: unknown;
  readonly raw?: string;
}

/**
 * Prints objects as `inspect` commands do: as indented JSON, as one line with the format `json`, or through a template.
 * Missing objects are reported at the end, after the others are printed. `badTemplate` is the exit code for a template
 * that can't be parsed.
 */
export async function inspectAll(
  output: CliOutput,
  names: readonly string[],
  format: string,
  find: (name: string) => Promise<Found>,
  badTemplate = 64,
): Promise<void> {
  const template = format === '' || format === 'json' ? undefined : parsed(format, badTemplate);
  const errors: string[] = [];
  const printed: string[] = [];
  for (const name of names) {
    try {
      const found = await find(name);
      printed.push(template ? `${executed(template, format, found)}\n` : (found.raw ?? marshal(found.value)));
    } catch (error) {
      if (!(error instanceof CliError)) throw error;
      errors.push(error.message);
    }
  }
  if (template) output.out(printed.join('') || '\n');
  else output.out(`${format === 'json' ? compactJson(list(printed)) : indentJson(list(printed))}\n`);
  if (errors.length > 0) throw new CliError(errors.join('\n'));
}

function list(texts: readonly string[]): string {
  return `[${texts.join(',')}]`;
}

function parsed(format: string, status: number): Template {
  try {
    return new Template(format);
  } catch (error) {
    if (error instanceof TemplateError) throw new CliError(`template parsing error: ${error.message}`, status);
    throw error;
  }
}

function untyped(_key: string, value: unknown): unknown {
  if (Array.isArray(value)) return typedList(value, '[]interface {}');
  return typeof value === 'number' ? new GoNumber(value) : value;
}

/** Runs a template on the typed value. If that fails, retries on the raw JSON, which may have more fields. */
function executed(template: Template, format: string, { value, raw }: Found): string {
  try {
    try {
      return template.execute(value);
    } catch (error) {
      if (!(error instanceof TemplateError) || raw === undefined) throw error;
      return new Template(format, { missing: 'error' }).execute(JSON.parse(raw, untyped));
    }
  } catch (error) {
    if (error instanceof TemplateError) throw new CliError(`template parsing error: ${error.message}`);
    throw error;
  }
}
