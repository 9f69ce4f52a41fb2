import { textLines } from '../../../client/json-lines';
import { Template, TemplateError } from '../../../formats/template';
import type { Handler } from '../cli';
import { CliError } from '../errors';
import { toEngineTimestamp } from '../times';
import { toGoValue } from '../types/schema';

/** An event from the engine's event stream (API-70). */
interface Event {
  readonly Type: string;
  readonly Action: string;
  readonly Actor: { readonly ID: string; readonly Attributes?: Readonly<Record<string, string>> | null };
  /** The event's time in nanoseconds, which has too many digits for a JavaScript number. */
  readonly timeNano: bigint;
}

export const events: Handler = async ({ cli, flags }) => {
  const template = templateOf(flags.text('format'));
  const moment = (flag: string) => toEngineTimestamp(flags.text(flag), cli.now());
  const query = { since: moment('since'), until: moment('until'), filters: flags.filters() };
  const chunks = await (await cli.api()).stream('GET', '/events', { query });
  for await (const line of textLines(chunks)) {
    const event = eventOf(line);
    cli.out(`${template ? template.execute(toGoValue(event, 'events.Message')) : eventText(event)}\n`);
  }
  return 0;
};

/** Parses the `--format` template and test-runs it, so that an invalid one fails before any request is sent. */
function templateOf(format: string): Template | undefined {
  if (format === '') return undefined;
  try {
    const template = new Template(format === 'json' ? '{{json .}}' : format);
    template.execute(toGoValue({}, '*events.Message'));
    return template;
  } catch (error) {
    if (error instanceof TemplateError) throw new CliError(`Error parsing format: ${error.message}`, 64);
    throw error;
  }
}

function eventOf(line: string): Event {
  const nanoseconds = /"timeNano":\s*(\d+)/.exec(line)?.[1] ?? '0';
  return { ...(JSON.parse(line) as Event), timeNano: BigInt(nanoseconds) };
}

function eventText({ Type, Action, Actor, timeNano }: Event): string {
  const seconds = new Date(Number(timeNano / 1_000_000_000n) * 1_000).toISOString().slice(0, 19);
  const time = `${seconds}.${String(timeNano % 1_000_000_000n).padStart(9, '0')}Z`;
  const attributes = Object.entries(Actor.Attributes ?? {})
    .sort(([one], [other]) => (one < other ? -1 : 1))
    .map(([name, value]) => `${name}=${value}`);
  return `${time} ${Type} ${Action} ${Actor.ID}${attributes.length > 0 ? ` (${attributes.join(', ')})` : ''}`;
}
