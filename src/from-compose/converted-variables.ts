// Gives a converted stack the variables of its section `x-variables`, for a deployment that Swarmscope sends itself.
import { decodeTextFile } from '../formats/text';
import { parseDotEnv, readDotEnv } from '../stack/compose/dotenv';
import { folderOf, toAbsolutePath } from '../stack/compose/paths';
import { lookupIn, withoutEmpty } from '../stack/compose/template';
import { mergeFiles } from '../stack/compose-files/merge';
import type { StackFiles } from '../stack/deploy/read';
import { readStack } from '../stack/deploy/read';
import { isInFolder } from '../stack/project/disk';
import type { YamlValue } from '../stack/yaml/values';
import type { Definition, Place, Variables } from './definitions';
import { definitionsKey, evaluate, isEnvFile, readDefinitions, readEnvFiles } from './definitions';
import { locateEnvFile } from './literal-files';
import { defineVariables } from './load-variables';

/** Serves one stack. The copies of its env files exist only in memory, so it must be read through `read`. */
export class ConvertedVariables {
  readonly #copies = new Map<string, Uint8Array>();
  /** The defined variables whose values lack a part, because they refer to one that is unset or empty. */
  readonly cut = new Set<string>();

  constructor(private readonly readFile: StackFiles['read']) {}

  readonly read: StackFiles['read'] = async (path) => this.#copies.get(path) ?? this.readFile(path);

  /**
   * Returns `from.env` with the variables that these stack files define. `from.folder` is the user's folder. Throws if
   * a definition or an env file is invalid. With `leavesGaps`, the definitions also get the values of `.env`, and one that
   * still lacks a variable is left out, so that a trial takes an example for it.
   */
  async addTo(
    names: readonly string[],
    from: Omit<StackFiles, 'read'>,
    { leavesGaps = false } = {},
  ): Promise<Variables> {
    const { sources, folder } = await readStack(names, { ...from, read: this.readFile }, { keepUnset: true });
    const files = sources.map(({ raw }) => raw);
    const all = files.flatMap(readDefinitions);
    if (all.length === 0) return from.env;

    const project = await this.#findProject(all, listFolders(folder, from.folder), from.env);

    // A missing file keeps its own path, so that whoever reads the stack finds it missing.
    const missing = new Map<string, string>();
    for (const [name, definition] of all) {
      if (!isEnvFile(definition) || definition.required === false) continue;
      const { path } = locateEnvFile(definition, project, from.env);
      if (!(await this.#exists(path))) missing.set(name, path);
    }

    const { services } = files.reduce((below, above) => mergeFiles(below, above), {});
    const own = { folder: project, env: from.env, disk: { read: this.readFile } };
    const complete = { ...own, env: { ...(await readEnvFiles(['.env'], own).catch(() => ({}))), ...own.env } };
    const present: [string, Definition][] = [];
    for (const [name, definition] of all) {
      const isSkipped = missing.has(name) || (leavesGaps && (await lacksVariable(definition, complete)));
      if (!isSkipped) present.push([name, definition]);
    }
    if (!leavesGaps) await requireDotEnv(services, present, own, complete);

    const defined = await defineVariables(services, present, complete, (variable, text) => {
      const path = toAbsolutePath(project, `${variable}.copy.env`);
      this.#copies.set(path, new TextEncoder().encode(text));
      return path;
    });
    const filled = { ...complete, env: withoutEmpty({ ...complete.env, ...Object.fromEntries(defined) }) };
    for (const [name, definition] of present) if (await lacksVariable(definition, filled)) this.cut.add(name);

    return { ...from.env, ...Object.fromEntries([...missing, ...defined]) };
  }

  /** The definitions name their files from the Compose project's folder, and the stack file may lie below that. */
  async #findProject(definitions: readonly [string, Definition][], folders: readonly string[], env: Variables) {
    for (const folder of folders) {
      const paths = definitions.flatMap(([, definition]) => {
        if (isEnvFile(definition)) return locateEnvFile(definition, folder, env).path;
        const names = typeof definition !== 'string' && 'from' in definition ? definition.from : [];
        return names.map((name) => toAbsolutePath(folder, name));
      });
      for (const path of paths) if (await this.#exists(path)) return folder;
    }
    return folders[0] ?? '';
  }

  #exists(path: string): Promise<boolean> {
    return this.readFile(path).then(
      () => true,
      () => false,
    );
  }
}

/** Lists a stack's folder, those above it, and at last the user's folder. */
function listFolders(own: string, top: string): string[] {
  if (own === top) return [top];

  const above = folderOf(own);
  return [own, ...(above !== own && isInFolder(top, above) ? listFolders(above, top) : [top])];
}

async function lacksVariable(definition: Definition, { folder, env, disk }: Place): Promise<boolean> {
  if (typeof definition === 'string') return evaluate(definition, env).unset.length > 0;
  if ('escape' in definition) return evaluate(definition.escape, env).unset.length > 0;
  if (!isEnvFile(definition) || definition.format === 'raw') return false;

  const text = await disk.read(locateEnvFile(definition, folder, env).path).then(decodeTextFile, () => '');
  // A file that is invalid whatever its variables are has no gap, but a mistake.
  if (readDotEnv(text, lookupIn(env)).refusal) return !readDotEnv(text, () => 'example').refusal;

  const unset: string[] = [];
  parseDotEnv(text, lookupIn(env), (name) => unset.push(name));
  return unset.length > 0;
}

/** Throws if a definition lacks a value of `.env`. No plan could show that, as the stack sees only the result. */
async function requireDotEnv(
  services: YamlValue | undefined,
  definitions: readonly [string, Definition][],
  place: Place,
  withDotEnv: Place,
): Promise<void> {
  const compute = (from: Place) => defineVariables(services, definitions, from, (_, text) => text);
  const own = await compute(place);
  const complete = await compute(withDotEnv);

  const lacking = [...own.keys()].filter((name) => own.get(name) !== complete.get(name));
  if (lacking.length > 0)
    throw new Error(
      `${definitionsKey}.${lacking[0]} needs variables of ${toAbsolutePath(place.folder, '.env')}. Give that file with --variables .env or under "variables" in swarmscope.yml, or set them yourself`,
    );
}
