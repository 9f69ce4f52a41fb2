import { say } from '../../stack/checks/diagnostic';
import type { StackView } from '../../stack/checks/stack-view';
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
  mayExplainFailure: true,
  inFiles: checkKeptQuotes,
  page: {
    title: 'The quotes become a part of the value',
    what: 'The process in the container gets the value with its quotes. If the value is a password, the login fails.',
    rule: 'In a list, `KEY="value"` is one string, and YAML removes only quotes around a whole string. docker stack deploy also keeps the quotes in an `env_file`, while docker compose removes them.',
    fix: 'Either remove the quotes, or put them around the whole `KEY=value` item. You can also use the form `KEY: value`.',
    example: 'environment:\n  - "GREETING=hello there"',
  },
};

function checkKeptQuotes(facts: FileFacts, report: Report): void {
  const { view } = facts;
  for (const [name] of view.services)
    for (const section of ['environment', 'labels']) checkQuotes(view, report, ['services', name, section]);

  for (const file of readEnvFiles(facts)) checkEnvFile(view, report, file);
}

/** Reports list items such as `KEY="value"`, whose inner quotes YAML keeps. */
function checkQuotes(view: StackView, report: Report, path: Path): void {
  const items = view.at(path);
  if (!isList(items)) return;
  for (const [index, item] of items.entries()) {
    const [, key, , value] = (typeof item === 'string' && /^([^=\s]+)=(["'])(.*)\2$/s.exec(item)) || [];
    if (key === undefined || value === undefined) continue;
    const place = [...path, index];
    const message = say(
      'The quotes become a part of the value of "{0}". Remove them, or put them around the whole item.',
      key,
    );
    const raw = view.sourceOf(place).document.locate(place).verbatim?.text;
    const plain = `${key}=${value}`;
    const isSimple = raw === item && !/[:#'"\\\n]/.test(plain);
    const fixes = isSimple ? [replacementFix(view, place, say('Remove the quotes'), plain)] : [];
    report.add(view, place, 'warning', message, { fixes });
  }
}

/** Reports an env file whose quotes would become part of the values. */
function checkEnvFile(view: StackView, report: Report, { path, name: file, variables }: EnvFile): void {
  const { environment = {} } = view.config.services[String(path[1])]!;
  const quoted = variables.filter(
    // Skip a quoted value that the service's own `environment` overrides.
    ([key, value]) => /^(["']).*\1$/.test(value ?? '') && value!.length > 1 && (environment[key] ?? value) === value,
  );
  if (quoted.length === 0) return;
  const names = quoted.slice(0, 3).map(([key]) => key);
  const message = say(
    'Quotes in the file "{0}" become a part of these values: {1}. Remove the quotes from that file.',
    file,
    [...names, ...(quoted.length > names.length ? ['…'] : [])].join(', '),
  );
  report.add(view, path, 'warning', message);
}
