import { say } from '../formats/message';
import { quoteIfNeeded } from '../formats/words';
import { splitAtColons } from '../stack/compose/short-forms';
import { baseName, isInFolder } from '../stack/project/disk';
import type { YamlMap, YamlValue } from '../stack/yaml/values';
import { isMap } from '../stack/yaml/values';
import { pathOfMount } from './comparable';
import type { Draft } from './draft';
import { findFreeName } from './draft';
import { anyItem } from './remarks';

/** The engine's limit for a secret, in bytes. */
const maxSize = 500 * 1024;
/** Matches where programs keep the settings and scripts that they only read. */
const readOnlyPlace =
  /^\/(?:etc|usr\/local\/etc|docker-entrypoint[^/]*)\/(?!.*(?:acme.*\.json|\.db|\.log)$)|\.(?:sh|sql)$/;
const secretName = /\.(?:key|pem|p12|env)$|secret|passw|token|credential/i;
const foreignCharacters = /[^a-z\d]+/gi;
const outerDashes = /^-|-$/g;
const privateKey = /^(?:-----BEGIN [A-Z ]*PRIVATE KEY|PuTTY-User-Key-File)/m;
const executeBits = 0o111;
const othersMayRead = 0o004;
const othersMayRun = 0o005;

/** A file of the project that the swarm can deliver. */
interface SmallFile {
  readonly isPrivateKey: boolean;
  /** The mode and the owner, where they differ from those that a swarm gives. */
  readonly access: YamlMap;
}

async function readSmallFile(draft: Draft, name: string): Promise<SmallFile | undefined> {
  const { disk, accessOf } = draft.around;
  const stat = await disk.stat(draft.pathOf(name));
  const text = stat?.kind === 'file' && stat.size < maxSize && (await draft.read(name));
  if (!text) return undefined;

  const guessedMode = text.startsWith('#!') ? 0o555 : 0o444;
  const { mode = guessedMode, uid = 0, gid = 0 } = (await accessOf?.(draft.pathOf(name))) ?? {};
  const isPublic = (mode & othersMayRead) !== 0;
  const isUsual = isPublic && (mode & executeBits) === 0;
  const owner = { ...(uid !== 0 && { uid: String(uid) }), ...(gid !== 0 && { gid: String(gid) }) };

  const isOpenToAll = (mode & othersMayRun) === othersMayRun;
  return {
    isPrivateKey: privateKey.test(text),
    access: isUsual ? {} : { ...(!isOpenToAll && owner), mode: mode & 0o777 },
  };
}

function readBind(mount: YamlValue) {
  if (isMap(mount))
    return { source: String(mount.source), target: String(mount.target), isReadOnly: mount.read_only === true };

  const [source = '', target = '', options = ''] = splitAtColons(String(mount));
  return { source, target, isReadOnly: options.split(',').includes('ro') };
}

/** Turns the project's files that services only read into configs, and those that look private into secrets. */
export async function convertMountedFiles(draft: Draft): Promise<void> {
  const { yaml } = draft;
  const isRelative = (source: string) => draft.resolve(source).startsWith('.');
  const binds = draft
    .pathsOf('volumes')
    .flatMap((path) => yaml.items(path).map(readBind))
    .filter(({ source }) => isRelative(source));
  const written = binds.filter(({ target, isReadOnly }) => !isReadOnly && !readOnlyPlace.test(target));
  const files = new Map<string, SmallFile>();

  for (const { source } of binds) {
    const path = draft.pathOf(source);
    const file = await readSmallFile(draft, source);
    // Nobody writes to a key that is mounted by itself, even without "ro".
    const writers = written
      .map((other) => draft.pathOf(other.source))
      .filter((other) => !file?.isPrivateKey || other !== path);
    if (file && !writers.some((other) => isInFolder(other, path))) files.set(source, file);
  }

  draft.changeItems('volumes', (mount, path) => {
    const { source, target } = readBind(mount);
    const file = files.get(source);
    if (!file) return mount;

    const section = file.isPrivateKey || secretName.test(draft.resolve(source)) ? 'secrets' : 'configs';
    const name = declareFile(draft, section, source);
    yaml.append(path.with(-1, section), { source: name, target, ...file.access });
    draft.changes.add(
      path,
      say(
        'The swarm delivers these files read-only, as configs or secrets. Rename the entry whenever its file changes.',
      ),
      { detail: source, explains: ['volumes', section].map((key) => pathOfMount(key, draft.resolve(target))) },
    );
    return undefined;
  });
}

/** Compose mounts the file of a secret or config with its mode, which a script and a private key depend on. */
export async function keepModes(draft: Draft): Promise<void> {
  for (const section of ['secrets', 'configs']) {
    const modes = new Map<YamlValue | undefined, YamlMap>();
    for (const name of draft.names(section)) {
      const path = draft.yaml.get([section, name, 'file']);
      const file = typeof path === 'string' ? await readSmallFile(draft, path) : undefined;
      const mode = Number(file?.access.mode ?? 0);
      if (file && mode && (file.isPrivateKey || mode & executeBits)) modes.set(name, file.access);
    }

    draft.changeItems(section, (item, path) => {
      const use = isMap(item) ? item : { source: item };
      const access = modes.get(use.source);
      if (!access || use.mode !== undefined) return item;

      draft.routine.add(path, ...Object.keys(access).map((key) => [section, anyItem, key]));
      return { ...use, ...access, ...use };
    });
  }
}

function declareFile(draft: Draft, section: string, file: string): string {
  const stem =
    baseName(draft.resolve(file)).replace(foreignCharacters, '-').slice(0, 30).replace(outerDashes, '') || 'file';
  const isFree = (name: string) =>
    draft.yaml.get([section, name]) === undefined || draft.yaml.get([section, name, 'file']) === file;

  const name = findFreeName(stem, '-', (one) => !isFree(one));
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
      const variable = draft.defineText(`${kind}_${key}`, content);
      draft.yaml.set(path, { external: true, name });

      draft.routine.add(path, ['external'], ['content'], ['environment']);
      draft.addScript(
        say('Create the secrets and configs that the Compose file had inline.'),
        `printf %s "$${variable}" | docker ${kind} create ${quoteIfNeeded(draft.resolve(name))} -`,
      );
    }
  }
}
