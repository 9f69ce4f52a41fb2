import { compactJson, indentJson, marshal } from '../../formats/json';
import { GoNumber, Template, TemplateError, typedList } from '../../formats/template';
import { CliError } from './errors';
import type { CliOutput } from './output';

/** An object of the engine: as templates see it, and the engine's own text where the command prints that. */
export interface Found {
  readonly value: unknown;
  readonly raw?: string;
}

/**
 * Prints objects as `inspect` commands do: as indented JSON, with `json` in one line, or by a template. What cannot be found
 * is told at the end, and the others are printed all the same. `badTemplate`: the exit status for one that cannot be read.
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

/** Fields that only the engine's text has are found there, when the typed object does not do. */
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
