import type { StackNames } from '../../stack/checks/discovery/names';
import { holdsNoHost } from '../../stack/checks/discovery/references';
import { say } from '../../stack/checks/file-problem';
import { replacementFix } from '../../stack/fixes/fix';
import type { Path } from '../../stack/yaml/values';
import { isList } from '../../stack/yaml/values';
import type { Cause } from '../cause';
import type { Report } from '../check/report';
import type { FileFacts } from '../in-files';
import type { EnvFile } from '../syntax/referenced-files';
import { readEnvFiles } from '../syntax/referenced-files';

export const keptQuotes: Cause = {
  code: 'kept-quotes',
  level: 'harm',
  mayExplainFailure: true,
  inFiles: checkKeptQuotes,
  page: {
    title: 'The quotes become a part of the value',
    what: 'The process in the container gets the value with its quotes. If the value is an address, the connection fails, and if it is a password, the login does.',
    rule: 'In a list, `KEY="value"` is one string, and YAML removes only quotes around a whole string. docker stack deploy also keeps the quotes in an `env_file`, while docker compose removes them.',
    fix: 'Either remove the quotes, or put them around the whole `KEY=value` item. You can also use the form `KEY: value`.',
    example: 'environment:\n  - "GREETING=hello there"',
  },
};

function checkKeptQuotes(facts: FileFacts, report: Report): void {
  const { view } = facts;
  for (const [name] of view.services)
    for (const section of ['environment', 'labels']) checkQuotes(facts, report, ['services', name, section]);

  for (const file of readEnvFiles(facts)) checkEnvFile(facts, report, file);
}

/** Reports list items such as `KEY="value"`, whose inner quotes YAML keeps. */
function checkQuotes({ view, names }: FileFacts, report: Report, path: Path): void {
  const items = view.at(path);
  if (!isList(items)) return;
  for (const [index, item] of items.entries()) {
    const [, key, , value = ''] = (typeof item === 'string' && /^([^=\s]+)=(["'])(.*)\2$/s.exec(item)) || [];
    if (key === undefined) continue;
    const place = [...path, index];
    const message = say(
      'The quotes become a part of the value of "{0}". Remove them, or put them around the whole item.',
      key,
    );
    const raw = view.sourceOf(place).document.locate(place).verbatim?.text;
    const plain = `${key}=${value}`;
    const isSimple = raw === item && !/[:#'"\\\n]/.test(plain);
    const fixes = isSimple ? [replacementFix(view, place, say('Remove the quotes'), plain)] : [];
    report.add(view, place, isAddress(key, value, names) ? 'harm' : 'warning', message, { fixes });
  }
}

/** Reports an env file whose quotes would become part of the values. */
function checkEnvFile({ view, names }: FileFacts, report: Report, { path, name: file, variables }: EnvFile): void {
  const { environment = {} } = view.config.services[String(path[1])]!;
  const quoted = variables.filter(
    // Skip a quoted value that the service's own `environment` overrides.
    ([key, value]) => /^(["']).*\1$/.test(value ?? '') && (environment[key] ?? value) === value,
  );
  if (quoted.length === 0) return;
  const addresses = quoted.filter(([key, value = '']) => isAddress(key, value.slice(1, -1), names));
  const keys = [...new Set([...addresses, ...quoted])].slice(0, 3).map(([key]) => key);
  const message = say(
    'Quotes in the file "{0}" become a part of these values: {1}. Remove the quotes from that file.',
    file,
    [...keys, ...(quoted.length > keys.length ? ['…'] : [])].join(', '),
  );
  report.add(view, path, addresses.length === 0 ? 'warning' : 'harm', message);
}

/** True for a URL, or for the name of a service with an optional port. No client can use one with quotes around it. */
const isAddress = (key: string, value: string, names: StackNames): boolean =>
  /^[a-z][a-z\d+.:-]*:\/\/\S+$/i.test(value) || (!holdsNoHost(key) && names.isKnown(value.replace(/:\d+$/, '')));
