import type { Report } from '../../../rules/check/report';
import type { DotEnv } from '../../compose/dotenv';
import { unsetText } from '../../compose/interpolate';
import { findPlaceholder } from '../../compose/rendering';
import { variablesIn } from '../../compose/template';
import type { Path, YamlValue } from '../../yaml/values';
import type { Message } from '../diagnostic';
import { say } from '../diagnostic';
import { serviceFacts } from '../effective-service';
import type { StackView } from '../stack-view';

export function checkVariables(view: StackView, report: Report, dotEnv: DotEnv = { variables: {} }): void {
  const { variables, refusal } = dotEnv;
  const reported = new Set<string>();
  const required = new Set<string>();
  const sum = (names: readonly string[]): Message => {
    const all = names.join(', ');
    const unset = names.some((name) => Object.hasOwn(variables, name))
      ? say(
          'docker stack deploy doesn’t read .env. Set these variables in its environment, or they are empty: {0}.',
          all,
        )
      : say('Set these variables in the environment of docker stack deploy, or they are empty: {0}.', all);
    const needed = names.filter((name) => required.has(name)).join(', ');
    return needed ? say('{0} Docker refuses the file unless you set {1}.', [unset], needed) : unset;
  };
  for (const { name, path } of view.loaded.unset) {
    if (reported.has(name) || isOfHash(view, path, name)) continue;
    if (findPlaceholder(view.loaded, name)) {
      reported.add(name);
      const group = { key: 'placeholder', name, sum: describePlaceholders };
      report.add(view, path, 'note', 'unset-variable', describePlaceholders([name]), { group });
      continue;
    }
    if (refusal && reported.size === 0) {
      const message = say('Can’t read the .env file next to this one: line {0}: {1}.', refusal.line, refusal.why);
      report.add(view, path, 'warning', 'unreadable-env', message);
    }
    if (isForContainer(view, path, name)) {
      reportForContainer(view, report, path, name);
      continue;
    }
    reported.add(name);
    if (isRequired(view, path, name)) required.add(name);
    const message = required.has(name)
      ? say('docker stack deploy refuses the file unless its environment sets "{0}".', name)
      : Object.hasOwn(variables, name)
        ? say(
            'docker stack deploy doesn’t read .env. Set "{0}" in the shell that you deploy from, or the variable is empty.',
            name,
          )
        : say('"{0}" has no default. Set it in the environment of docker stack deploy, or the value is empty.', name);
    report.add(view, path, 'note', 'unset-variable', message, { group: { key: '', name, sum } });
  }
  for (const { text, path } of view.loaded.sources.flatMap(({ templates }) => templates)) {
    checkHashes(view, report, text, path);
    checkSwallowed(view, report, text, path);
    checkDollars(view, report, text, path);
  }
}

const describePlaceholders = (placeholders: readonly string[]): Message =>
  say(
    'Swarmscope assumes that another tool fills in these placeholders, as Docker doesn’t: {0}. Pipe the result into "swarmscope check -".',
    placeholders.join(', '),
  );

/** Matches password hashes as `htpasswd` and `mkpasswd` write them, with unescaped dollar signs. */
const passwordHash = /(?<!\$)\$(?:apr1|2[abxy]|5|6|g?y|argon2id?)\$[^\s'",]+/g;

function isOfHash(view: StackView, path: Path, name: string): boolean {
  const raw = rawAt(view.sourceOf(path).raw, path);
  const hashes = typeof raw === 'string' ? (raw.match(passwordHash) ?? []) : [];
  return hashes.some((text) => variablesIn(text).some((use) => use.name === name));
}

function checkHashes(view: StackView, report: Report, text: string, path: Path): void {
  for (const [found] of text.matchAll(passwordHash)) {
    const { verbatim } = view.sourceOf(path).document.locate(path);
    const at = verbatim?.text.indexOf(found) ?? -1;
    const range = at < 0 ? undefined : { start: verbatim!.start + at, end: verbatim!.start + at + found.length };
    const message = say(
      'docker stack deploy reads parts of this password hash as variables, so no password matches it. Double each dollar sign.',
    );
    const edits = range ? [{ ...range, text: found.replaceAll('$', '$$$$') }] : [];
    report.add(view, path, 'warning', 'lost-dollar', message, {
      range,
      fixes: [{ title: say('Double the dollar signs'), edits, isSafe: true }],
    });
  }
}

/** Returns true if a command or health check uses a variable that its own service sets. */
function isForContainer(view: StackView, path: Path, name: string): boolean {
  const [section, service, key, part] = path;
  const isRun = key === 'command' || key === 'entrypoint' || (key === 'healthcheck' && part === 'test');
  if (section !== 'services' || !isRun) return false;

  const own = view.loaded.config.services[String(service)]?.environment?.[name];
  if (own === undefined) return false;

  // Without a shell, only the deployer's environment can fill in a variable that the service takes from there too.
  return isReadByShell(view, path) || (own !== null && !own.includes(unsetText));
}

const shellProgram = /(?:^|\/)(?:(?:a|ba|da|k|z)?sh|su)$/;
const scriptFlag = /^-[a-z]*c[a-z]*$/;

/** Returns true if a command or health check runs a shell's script. Docker itself expands no variables. */
function isReadByShell(view: StackView, [, name, key]: Path): boolean {
  const service = view.config.services[String(name)] ?? {};
  const { entrypoint = serviceFacts(service).definition?.entrypoint ?? [], command = [], healthcheck } = service;
  const words = key === 'healthcheck' ? (healthcheck?.test ?? []) : [...entrypoint, ...command];
  if (words[0] === 'CMD-SHELL') return true;

  const shell = words.findIndex((word) => shellProgram.test(word));
  return shell >= 0 && words.slice(shell).some((word) => scriptFlag.test(word));
}

function reportForContainer(view: StackView, report: Report, path: Path, name: string): void {
  const hasShell = isReadByShell(view, path);
  const message = hasShell
    ? say(
        'docker stack deploy replaces "{0}" with an empty value from your shell before the container sees it. Write two dollar signs to use the container’s variable.',
        `$${name}`,
      )
    : say(
        'docker stack deploy replaces "{0}" with an empty value from your shell, and this command has no shell that could read the container’s variable. Write the value itself.',
        `$${name}`,
      );

  const { verbatim } = view.sourceOf(path).document.locate(path);
  const uses = verbatim ? variablesIn(verbatim.text).filter((use) => use.name === name) : [];
  const edits = uses.map(({ start }) => ({ start: verbatim!.start + start, end: verbatim!.start + start, text: '$' }));
  const range = uses[0] && { start: verbatim!.start + uses[0].start, end: verbatim!.start + uses[0].end };
  const fixes = hasShell && edits.length > 0 ? [{ title: say('Double the dollar sign'), edits }] : [];
  report.add(view, path, 'warning', 'container-variable', message, { range, fixes });
}

/** Returns true for the form `${NAME:?why}`, which makes the docker command fail if the variable has no value. */
function isRequired(view: StackView, path: Path, name: string): boolean {
  const raw = rawAt(view.sourceOf(path).raw, path);
  return typeof raw === 'string' && new RegExp(`\\$\\{?${name}:?\\?`).test(raw);
}

function rawAt(file: YamlValue, path: Path): YamlValue | undefined {
  return path.reduce<YamlValue | undefined>(
    (value, part) => (typeof value === 'object' && value !== null ? (value as never)[part] : undefined),
    file,
  );
}

/** Reports dollar signs that the docker command silently reads differently than intended. */
function checkDollars(view: StackView, report: Report, text: string, path: Path): void {
  // Locating a value may parse the file again, so only a finding asks for it.
  const place = (start: number, end: number) => {
    const { verbatim } = view.sourceOf(path).document.locate(path);
    return verbatim && { start: verbatim.start + start, end: verbatim.start + end };
  };
  const uses = variablesIn(text);
  for (const { name, start, end, fallback } of uses) {
    if (!fallback?.includes('${')) continue;
    const message = say(
      'docker stack deploy doesn’t expand variables in a default value. If "{0}" isn’t set, the value is literally "{1}".',
      name,
      `${fallback}}`,
    );
    report.add(view, path, 'warning', 'nested-default', message, { range: place(start, end + 1) });
  }
  if (text.search(passwordHash) >= 0) return;
  // Docker silently drops a stray dollar sign if a variable follows it. Otherwise the sign is an error, so it needs no
  // warning.
  const last = uses.at(-1)?.start ?? -1;
  for (const { index } of text.matchAll(/(?<!\$)(?:\$\$)*(?<bare>\$)(?![$_a-z{])/gi)) {
    const at = text.indexOf('$', index + (/^\$*/.exec(text.slice(index))![0].length - 1));
    if (at > last) continue;
    const message = say('docker stack deploy drops this dollar sign without a message. Double it to keep it.');
    const range = place(at, at + 1);
    const fixes = range ? [{ title: say('Double the dollar sign'), edits: [{ ...range, text: '$$' }] }] : [];
    report.add(view, path, 'warning', 'lost-dollar', message, { range, fixes });
  }
}

/** Reports `$NAME-text`: Docker reads the text as a default, and drops it when the variable is set. */
function checkSwallowed(view: StackView, report: Report, text: string, path: Path): void {
  for (const { name, start, end, swallowed } of variablesIn(text)) {
    if (swallowed === undefined) continue;
    const { verbatim } = view.sourceOf(path).document.locate(path);
    const range = verbatim && { start: verbatim.start + start, end: verbatim.start + end };
    const message = say(
      'docker stack deploy reads "{0}" as the default value of the variable "{1}", so this text is lost when "{1}" is set. Put braces around the variable’s name.',
      swallowed,
      name,
    );
    const edits = range ? [{ ...range, text: `\${${name}}${swallowed}` }] : [];
    const fixes = range ? [{ title: say('Put braces around the name'), edits, isSafe: true }] : [];
    report.add(view, path, 'warning', 'swallowed-text', message, { range, fixes });
  }
}
