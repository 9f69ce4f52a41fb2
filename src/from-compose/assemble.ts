// Decides which services the stack has: it resolves `include`, `extends` and `profiles`, and leaves variables as they are.
import { say } from '../formats/message';
import { valueAt } from '../stack/checks/stack-view';
import { folderOf, toAbsolutePath } from '../stack/compose/paths';
import { mountTarget } from '../stack/compose/short-forms';
import { toItems } from '../stack/fixes/yaml/editor';
import { readPairs } from '../stack/proxies/pairs';
import type { YamlMap, YamlValue } from '../stack/yaml/values';
import { isList, isMap, withBigints } from '../stack/yaml/values';
import type { Draft } from './draft';
import { parseComposeFile } from './draft';
import { relocatePaths } from './relocate';

const sections = ['services', 'networks', 'volumes', 'secrets', 'configs'];
const mergeTag = /:\s+!(?:reset|override)\b/;
const toMap = (value: YamlValue | undefined): YamlMap => (isMap(value) ? value : {});

export async function assemble(draft: Draft, file: string): Promise<void> {
  const { yaml } = draft;
  const whole = await new Assembler(draft, file).readWhole(file, []);

  if (yaml.get(['include'])) draft.changes.add([], say('The services of the included files are copied into this one.'));
  const extending = draft.pathsOf('extends');
  for (const path of extending) draft.changes.add(path, say('The settings from "extends" are copied.'));

  yaml.set([], whole);
  for (const path of extending) yaml.remove(path);
}

class Assembler {
  readonly #files = new Map<string, YamlMap>();
  readonly #included = new Set<string>();

  constructor(
    private readonly draft: Draft,
    file: string,
  ) {
    this.#files.set(file, this.#accept(file, draft.yaml.document.text));
  }

  #accept(file: string, text: string): YamlMap {
    if (mergeTag.test(text))
      throw new Error(`${file}: a stack file can't say !reset or !override. Write the resulting values instead`);
    return toMap(parseComposeFile(file, text).value);
  }

  /** Returns a file with its paths relative to the project's folder. Its own start at `base`. */
  async #read(file: string, base = folderOf(file)): Promise<YamlMap> {
    let value = this.#files.get(file);
    if (!value) {
      const text = await this.draft.read(file);
      if (text === undefined) throw new Error(`${file}: the Compose file names this file, which can't be read`);

      value = this.#accept(file, text);
      this.#files.set(file, value);
    }

    const { folder, env } = this.draft.around;
    return relocatePaths(value, base, folder, env);
  }

  #beside(file: string, name: YamlValue): string {
    return toAbsolutePath(folderOf(file), this.draft.resolve(name));
  }

  async readWhole(file: string, above: readonly string[], base?: string): Promise<YamlMap> {
    if (above.includes(file)) throw new Error(`${file} includes itself`);
    if (this.#included.has(file)) return {};
    this.#included.add(file);

    const { include, ...own } = await this.#read(file, base);
    const services: Record<string, YamlValue> = {};
    for (const name of Object.keys(toMap(own.services))) services[name] = await this.#readService(file, name, [], base);

    const whole: Record<string, YamlValue> = { ...own, services };
    for (const entry of toItems(include)) {
      const part = await this.#readIncluded(isMap(entry) ? entry : { path: entry }, file, [...above, file]);
      for (const section of sections.filter((name) => part[name]))
        whole[section] = mergeValues(part[section] ?? null, whole[section] ?? null);
    }
    return whole;
  }

  async #readIncluded(entry: YamlMap, file: string, above: readonly string[]): Promise<YamlMap> {
    const paths = toItems(entry.path).map((name) => this.#beside(file, name));
    const base = entry.project_directory ? this.#beside(file, entry.project_directory) : folderOf(paths[0] ?? file);

    const { folder, disk } = this.draft.around;
    if (entry.env_file || (base !== folder && (await disk.stat(toAbsolutePath(base, '.env')))))
      this.draft.losses.add(
        [],
        say('{0} no longer has variables of its own. Set them in your shell.', String(entry.path)),
      );

    let merged: YamlValue = {};
    for (const path of paths) merged = mergeValues(merged, await this.readWhole(path, above, base));
    return toMap(merged);
  }

  async #readService(file: string, name: string, heirs: readonly string[], base?: string): Promise<YamlValue> {
    const id = `${file}: the service ${name}`;
    const service = valueAt(await this.#read(file, base), ['services', name]);
    if (service === undefined) throw new Error(`${id} doesn't exist, but another one extends it`);
    if (heirs.includes(id)) throw new Error(`${id} extends itself`);
    if (!isMap(service) || !service.extends) return service;

    const { extends: link, ...own } = service;
    const parent = this.draft.resolve(isMap(link) ? link.service : link);
    const other = isMap(link) && link.file ? this.#beside(file, link.file) : undefined;
    return mergeValues(await this.#readService(other ?? file, parent, [...heirs, id], other ? undefined : base), own);
  }
}

const replacedKeys: ReadonlySet<string> = new Set(['command', 'entrypoint', 'test']);
const pairKeys: ReadonlySet<string> = new Set(['environment', 'labels', 'sysctls', 'args']);
const listKeys: ReadonlySet<string> = new Set(['env_file', 'dns', 'dns_search', 'tmpfs']);

/** Merges by Compose's rules. Unlike Compose, it keeps short forms, because they may contain variables. */
function mergeValues(below: YamlValue, above: YamlValue, key = ''): YamlValue {
  if (above === null) return below;
  if (below === null || (replacedKeys.has(key) && !isMap(above))) return above;

  if ((isList(below) && isList(above)) || (listKeys.has(key) && !isMap(above))) {
    const items = [...toItems(below), ...toItems(above)];
    return [...new Map(items.map((item) => [identifyItem(item, key), item])).values()];
  }

  const lower = toLongForm(below, key);
  const upper = toLongForm(above, key);
  if (!isMap(lower) || !isMap(upper)) return above;
  if (pairKeys.has(key)) return { ...lower, ...upper };
  if (key === 'logging' && lower.driver && upper.driver && lower.driver !== upper.driver) return above;

  const merged = Object.entries(upper).map(([name, value]) => [name, mergeValues(lower[name] ?? null, value, name)]);
  return { ...lower, ...Object.fromEntries(merged) };
}

function identifyItem(item: YamlValue, key: string): unknown {
  if (key === 'volumes') return mountTarget(item);
  return pairKeys.has(key) ? String(item).split('=')[0] : JSON.stringify(item, withBigints);
}

function toLongForm(value: YamlValue, key: string): YamlValue {
  if (key === 'build' && typeof value === 'string') return { context: value };
  if (!isList(value)) return value;

  const pairs = readPairs(value, []);
  return Object.fromEntries(pairs.map((pair, index) => [pair.key, value[index] === pair.key ? null : pair.value]));
}

/** Keeps the services that `docker compose up` would start with these profiles. */
export function selectProfiles(draft: Draft, given: readonly string[]): void {
  const { yaml } = draft;
  const active = given.length > 0 ? given : (draft.around.env.COMPOSE_PROFILES?.split(',') ?? []);

  for (const path of draft.pathsOf('profiles')) {
    const profiles = yaml.items(path).map((name) => draft.resolve(name));
    const isActive = profiles.length === 0 || active.some((name) => name === '*' || profiles.includes(name.trim()));
    yaml.remove(path);
    if (isActive || path[0] !== 'services') continue;

    yaml.remove(path.slice(0, 2));
    const [profile = ''] = profiles;
    draft.losses.add(
      path,
      say(
        'A stack has no profiles, so the service is left out. To keep it, add "{0}" to COMPOSE_PROFILES in .env and convert again.',
        profile,
      ),
    );
  }
}
