// Rewrites the values that a stack file accepts, but that mean something else to a swarm.
import { say } from '../formats/message';
import { splitAtColons } from '../stack/compose/short-forms';
import { changeTexts } from '../stack/yaml/texts';
import type { Path, YamlMap } from '../stack/yaml/values';
import { isList } from '../stack/yaml/values';
import { escapeTemplates, evaluate } from './definitions';
import type { Draft } from './draft';
import { anyItem } from './remarks';
import { variablesInText } from './uses';

export function clearEntrypoints(draft: Draft): void {
  for (const path of draft.pathsOf('entrypoint')) {
    const value = draft.yaml.get(path);
    if (value !== '' && !(isList(value) && value.length === 0)) continue;

    draft.yaml.set(path, ['']);
    draft.routine.add(path);
  }
}

const relabelOption = /^[zZ]$/;

/** Docker accepts these options of a mount in a stack file, and sends them nowhere. */
export function reportRelabelling(draft: Draft): void {
  for (const path of draft.pathsOf('volumes')) {
    const options = draft.yaml.items(path).flatMap((mount) => splitAtColons(draft.resolve(mount))[2]?.split(',') ?? []);
    if (options.some((option) => relabelOption.test(option)))
      draft.losses.add(path, say('A swarm ignores ":z" and ":Z". On nodes with SELinux, label the folders yourself.'), {
        explains: [['volumes', anyItem, 'bind', 'selinux']],
      });
  }
}

/** A swarm reads these settings as Go templates. */
const templateKeys: readonly string[] = ['environment', 'hostname', 'volumes'];

export function escapeBraces(draft: Draft): void {
  const rewrite = (text: string, path: Path): string => {
    if (!evaluate(text, draft.env).value?.includes('{{')) return text;

    draft.routine.add(path);
    if (variablesInText(text).length === 0) return escapeTemplates(text);

    const [prefix = ''] = (path.at(-1) === 'environment' && isList(draft.yaml.get(path)) && pairStart.exec(text)) || [];
    const rest = text.slice(prefix.length);
    const value = escapeTemplates(evaluate(rest, draft.env).value ?? '');
    return `${prefix}\${${draft.define(`${variablesInText(rest)[0]}_ESCAPED`, { escape: rest }, value)}}`;
  };

  for (const path of templateKeys.flatMap((key) => draft.pathsOf(key))) {
    const before: YamlMap = { value: spellOutBareNames(draft, path) };
    const after = changeTexts(before, (text) => rewrite(text, path));
    if (after !== before) draft.yaml.set(path, after.value);
  }
}

const pairStart = /^[^=$]*=/;

/** A variable without a value takes the shell's, which can be escaped only if it is written as a reference. */
function spellOutBareNames(draft: Draft, path: Path) {
  const value = draft.yaml.get(path) ?? null;
  const hasBraces = (name: string) =>
    path.at(-1) === 'environment' && Object.hasOwn(draft.env, name) && draft.env[name]?.includes('{{');

  if (isList(value))
    return value.map((item) => (typeof item === 'string' && hasBraces(item) ? `${item}=\${${item}}` : item));
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(
    Object.entries(value).map(([name, item]) => [name, item === null && hasBraces(name) ? `\${${name}}` : item]),
  );
}

/** Joins the words of a command, and counts as a space in the patterns. */
const wordEnd = '\u2028';
const word = /[\w.-]+/g;
/** Matches the text before a host: a URL's start, an option, or a program that takes only hosts, with its options. */
const beforeHost =
  /(?::\/\/(?:[^\s/@]*@)?|\/dev\/tcp\/|(?:\s-[hH]|--host(?:name)?|\bhost)[\s=]+["']?|\b(?:curl|wget|nc|ping)(?:\s+(?:-\S*|\d+))*\s+["']?)$/;
const beforePort = /^(?::|\s+)\d{2,5}(?![\w.])/;
const valueOption = /\s--?[a-z][\w-]*[\s=]+$/i;
const afterUser = /^(?::[^\s/@]*)?@/;

/** A service's name resolves only to healthy tasks, so a health check that calls it would never pass. */
export function checkHealthLocally(draft: Draft): void {
  for (const [name, { container_name: container, hostname, networks = {} }] of draft.view().services) {
    const path = ['services', name, 'healthcheck', 'test'];
    const aliases = Object.values(networks).flatMap((network) => network?.aliases ?? []);
    const ownNames = [name, container, ...aliases].filter((own) => own !== hostname);

    const test = draft.yaml.items(path).join(wordEnd);
    const local = test.replace(word, (found: string, at: number) => {
      const before = test.slice(0, at);
      const after = test.slice(at + found.length);
      const hasPort = beforePort.test(after) && (after.startsWith(':') || !valueOption.test(before));
      return ownNames.includes(found) && !afterUser.test(after) && (beforeHost.test(before) || hasPort)
        ? 'localhost'
        : found;
    });
    if (local === test) continue;

    draft.yaml.set(path, isList(draft.yaml.get(path)) ? local.split(wordEnd) : local);
    draft.changes.add(
      path,
      say('The health check calls localhost, because the service’s name leads only to tasks that are already healthy.'),
    );
  }
}
