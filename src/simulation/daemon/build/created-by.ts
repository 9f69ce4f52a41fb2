import type { Profile } from '../../../api';
import { formatDuration } from '../../../formats/duration';
import { goQuote } from '../../../formats/template/literals';
import type { ImageDefinition } from '../images/definition';
import { envToMap, parsePairs } from '../images/words';
import { execForm } from './dockerfile';
import type { Stage } from './stage';

const quoted = (words: readonly string[] = []) => `[${words.map(goQuote).join(' ')}]`;
const listed = (text: string) => `[${(execForm(text) ?? text.split(/\s+/)).join(' ')}]`;

/** Returns the history entry of an instruction that only changes a setting, with the resulting values. */
export function settingHistoryEntry(
  { name, text }: { readonly name: string; readonly text: string },
  image: ImageDefinition,
  { oldWords }: Profile,
): string {
  switch (name) {
    case 'CMD':
      return `CMD ${quoted(image.command)}`;
    case 'ENTRYPOINT':
      return `ENTRYPOINT ${quoted(image.entrypoint)}`;
    case 'ARG':
      return `ARG ${text.replace(/(["'])(.*?)\1/gs, '$2')}`;
    case 'ENV':
    case 'LABEL':
      return [name, ...parsePairs(text, new Map()).map(([key, value]) => `${key}=${value}`)].join(' ');
    case 'EXPOSE':
      return `EXPOSE ${text.split(/\s+/).sort().join(' ')}`;
    case 'SHELL':
    case 'VOLUME':
      return `${name} ${listed(text)}`;
    case 'WORKDIR':
      return `WORKDIR ${image.workingDir}`;
    case 'HEALTHCHECK': {
      const { Test = [], Retries = 0, ...more } = image.healthcheck ?? {};
      const { Interval = 0, Timeout = 0, StartPeriod = 0, StartInterval = 0 } = more;
      const times = [Interval, Timeout, StartPeriod].map(formatDuration);
      const check = oldWords
        ? [quoted(Test), ...times.map(goQuote), `'\\x${Retries.toString(16).padStart(2, '0')}'`]
        : [`[${Test.join(' ')}]`, ...times, formatDuration(StartInterval), Retries];
      return `HEALTHCHECK &{${check.join(' ')}}`;
    }
    default:
      return `${name} ${text}`;
  }
}

/** Returns the history entry of a RUN, including the build arguments that it saw. */
export function runHistoryEntry(argv: readonly string[], { args, image }: Stage, isBuildKit: boolean): string {
  const own = envToMap(isBuildKit ? [] : image.env);
  const values = [...args].flatMap(([key, value]) => (own.has(key) ? [] : `${key}=${value}`)).sort();
  const command = [...(values.length > 0 ? [`|${values.length}`, ...values] : []), ...argv].join(' ');
  return isBuildKit ? `RUN ${command} # buildkit` : command;
}
