import { say } from '../formats/message';
import { quoteIfNeeded } from '../formats/words';
import { splitAtColons } from '../stack/compose/short-forms';
import { baseName, isInFolder } from '../stack/project/disk';
import type { YamlValue } from '../stack/yaml/values';
import { isMap } from '../stack/yaml/values';
import type { Draft } from './draft';
import { shellWord } from './shell';

/** The engine's limit for a secret, in bytes. */
const maxSize = 500 * 1024;
/** Matches where programs keep the settings and scripts that they only read. */
const readOnlyPlace =
  /^\/(?:etc|usr\/local\/etc|docker-entrypoint[^/]*)\/(?!.*(?:acme.*\.json|\.db|\.log)$)|\.(?:sh|sql)$/;
const secretName = /\.(?:key|pem|p12|env)$|secret|passw|token|credential/i;
const foreignCharacters = /[^a-z\d]+/gi;
const outerDashes = /^-|-$/g;
const executable = 0o555;

function readBind(mount: YamlValue) {
  if (isMap(mount))
    return { source: String(mount.source), target: String(mount.target), isReadOnly: mount.read_only === true };

  const [source = '', target = '', options = ''] = splitAtColons(String(mount));
  return { source, target, isReadOnly: options.split(',').includes('ro') };
}

/** Turns the project's files that services only read into configs, or into secrets if their names suggest it. */
export async function convertMountedFiles(draft: Draft): Promise<void> {
  const { yaml } = draft;
  const binds = draft.pathsOf('volumes').flatMap((path) => yaml.items(path).map(readBind));
  const written = binds.filter(({ target, isReadOnly }) => !isReadOnly && !readOnlyPlace.test(target));
  const isRelative = (source: string) => draft.resolve(source).startsWith('.');
  const texts = new Map<string, string>();

  for (const { source } of binds) {
    const file = draft.pathOf(source);
    const mayChange = written.some((other) => isRelative(other.source) && isInFolder(draft.pathOf(other.source), file));
    if (!isRelative(source) || mayChange) continue;

    const stat = await draft.around.disk.stat(file);
    const text = stat?.kind === 'file' && stat.size < maxSize && (await draft.read(source));
    if (text) texts.set(source, text);
  }

  draft.changeItems('volumes', (mount, path) => {
    const { source, target } = readBind(mount);
    const text = texts.get(source);
    if (text === undefined) return mount;

    const section = secretName.test(source) ? 'secrets' : 'configs';
    const name = declareFile(draft, section, source);
    yaml.append(path.with(-1, section), { source: name, target, ...(text.startsWith('#!') && { mode: executable }) });
    draft.changes.add(
      path,
      say(
        'The swarm delivers {0} read-only, as "{1}". Rename that whenever the file changes.',
        source,
        `${section}.${name}`,
      ),
    );
    return undefined;
  });
}

function declareFile(draft: Draft, section: string, file: string): string {
  const stem =
    baseName(draft.resolve(file)).replace(foreignCharacters, '-').slice(0, 30).replace(outerDashes, '') || 'file';
  const isFree = (name: string) =>
    draft.yaml.get([section, name]) === undefined || draft.yaml.get([section, name, 'file']) === file;

  let name = stem;
  for (let number = 2; !isFree(name); number++) name = `${stem}-${number}`;
  draft.yaml.set([section, name, 'file'], file);
  return name;
}

/** A stack file can't hold the contents of a secret or config, so a step creates those that Compose had inline. */
export function convertInlineObjects(draft: Draft): void {
  for (const kind of ['secret', 'config']) {
    for (const key of draft.names(`${kind}s`)) {
      const path = [`${kind}s`, key];
      const object = draft.yaml.get(path);
      if (!isMap(object) || (object.content === undefined && object.environment === undefined)) continue;

      const name = String(object.name ?? `${draft.around.stack}_${key}`);
      const content = String(object.content ?? `\${${object.environment}}`);
      draft.yaml.set(path, { external: true, name, 'x-content': content });

      const word = kind === 'config' || object.content === undefined ? shellWord(content) : undefined;
      const commands = word
        ? [`printf %s ${word} | docker ${kind} create ${quoteIfNeeded(draft.resolve(name))} -`]
        : [];
      draft.addStep(say('Create "{0}" with the text of "{1}".', name, `${path.join('.')}.x-content`), ...commands);
    }
  }
}
