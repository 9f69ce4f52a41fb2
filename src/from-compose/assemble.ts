// Decides which services the stack has: it merges the files, resolves `include`, `extends` and `profiles`, and leaves variables as they are.
import { messageOf } from '../api/errors';
import { say } from '../formats/message';
import { decodeTextFile } from '../formats/text';
import { folderOf, toAbsolutePath } from '../stack/compose/paths';
import type { ComposeDocument } from '../stack/compose-files/documents';
import { readDocuments, withoutResets, withoutYamlPath } from '../stack/compose-files/documents';
import { fillBuildContexts, mergeFiles, mergeServices } from '../stack/compose-files/merge';
import { toItems } from '../stack/fixes/yaml/editor';
import type { ProjectDisk } from '../stack/project/disk';
import { baseName, relativePath } from '../stack/project/disk';
import type { YamlMap, YamlValue } from '../stack/yaml/values';
import { isMap } from '../stack/yaml/values';
import type { Variables } from './definitions';
import { readEnvFiles } from './definitions';
import type { Draft } from './draft';
import { fillIn } from './draft';
import { relocatePaths } from './relocate';
import { renameVariables } from './uses';

const sections = ['services', 'networks', 'volumes', 'secrets', 'configs'];
const toMap = (value: YamlValue | undefined): YamlMap => (isMap(value) ? value : {});
const pickSections = (file: YamlMap): YamlMap =>
  Object.fromEntries(Object.entries(file).filter(([key]) => sections.includes(key)));

/** Reads each Compose file once, and remembers which it has read. */
export class ComposeFiles {
  readonly #documents = new Map<string, ComposeDocument[]>();

  constructor(
    private readonly folder: string,
    private readonly disk: Pick<ProjectDisk, 'read'>,
  ) {}

  paths(): string[] {
    return [...this.#documents.keys()];
  }

  /** Throws if the file is missing, or isn't a YAML mapping. */
  async read(path: string): Promise<ComposeDocument[]> {
    try {
      const bytes = () =>
        this.disk.read(path).catch(() => Promise.reject(new Error("this Compose file can't be read")));
      const documents = this.#documents.get(path) ?? readDocuments(decodeTextFile(await bytes()));
      this.#documents.set(path, documents);
      return documents;
    } catch (error) {
      throw new Error(`${relativePath(this.folder, path)}: ${messageOf(error)}`);
    }
  }
}

/** The folder and the variables with which Compose reads some files. */
interface Scope {
  readonly folder: string;
  readonly env: Variables;
  /** The files whose `include` has led here. */
  readonly above: readonly string[];
}

export async function assemble(draft: Draft, files: ComposeFiles, paths: readonly string[]): Promise<void> {
  const { yaml } = draft;
  const scope = { folder: draft.around.folder, env: draft.around.env, above: [] };
  const whole = await new Assembler(draft, files).merge(paths, scope);

  // The other files' anchors are already spelt out, so only the first one keeps its `x-` sections.
  const [first] = await files.read(paths[0] ?? '');
  const extensions = Object.entries(first?.value ?? {}).filter(([key]) => key !== 'include' && !sections.includes(key));
  yaml.set([], { ...Object.fromEntries(extensions), ...whole });
}

class Assembler {
  readonly #included = new Set<string>();

  constructor(
    private readonly draft: Draft,
    private readonly files: ComposeFiles,
  ) {}

  /** Returns the sections of the merged files, with their paths relative to the project's folder. */
  async merge(paths: readonly string[], scope: Scope): Promise<YamlMap> {
    const resolve = (text: string) => fillIn(text, scope.env);
    let whole: YamlMap = {};

    for (const path of paths) {
      for (const document of await this.files.read(path)) {
        const own = this.#relocate(document, scope);
        const services: Record<string, YamlValue> = {};
        for (const name of Object.keys(toMap(own.value.services)))
          services[name] = await this.#extend([own], path, name, scope, []);

        for (const entry of toItems(own.value.include))
          whole = mergeFiles(whole, await this.#include(isMap(entry) ? entry : { path: entry }, path, scope), resolve);

        const below = own.resets.reduce(withoutYamlPath, whole as YamlValue) as YamlMap;
        whole = mergeFiles(below, { ...pickSections(own.value), services }, resolve);
      }
    }
    return whole;
  }

  #relocate(document: ComposeDocument, { folder, env }: Scope): ComposeDocument {
    return { ...document, value: relocatePaths(document.value, folder, this.draft.around.folder, env) };
  }

  async #include(entry: YamlMap, file: string, outer: Scope): Promise<YamlMap> {
    const { draft } = this;
    const toPath = (name: YamlValue) => toAbsolutePath(outer.folder, fillIn(name, outer.env));
    const paths = toItems(entry.path).map(toPath);
    const above = [...outer.above, file];
    const circle = paths.find((path) => above.includes(path));
    if (circle) throw new Error(`${circle} includes itself`);

    if (this.#included.has(paths.join())) return {};
    this.#included.add(paths.join());
    draft.routine.add(['include', ...paths]);

    const folder = entry.project_directory ? toPath(entry.project_directory) : folderOf(paths[0] ?? file);
    const dotEnv = toAbsolutePath(folder, '.env');
    const usual = (await draft.around.disk.stat(dotEnv))?.kind === 'file' ? [dotEnv] : [];
    const from = (entry.env_file ? toItems(entry.env_file).map(toPath) : usual).map((path) =>
      relativePath(draft.around.folder, path),
    );
    const own = await readEnvFiles(from, { ...draft.around, env: outer.env });

    // A stack has one set of variables, so those of an included project get names of their own.
    const merged = await this.merge(paths, { folder, env: { ...own, ...outer.env }, above });
    const context = `./${relativePath(draft.around.folder, folder)}`;
    return renameVariables(fillBuildContexts(merged, context), (name) => {
      if (!Object.hasOwn(own, name) || Object.hasOwn(outer.env, name)) return undefined;
      return draft.define(`${baseName(folder)}_${name}`, { name, from }, own[name]);
    });
  }

  /** Returns a service of a file's documents, merged with the one that it extends. */
  async #extend(
    documents: readonly ComposeDocument[],
    file: string,
    name: string,
    scope: Scope,
    heirs: readonly string[],
  ): Promise<YamlValue> {
    const id = `${file}: the service ${name}`;
    const document = documents.findLast(({ value }) => Object.hasOwn(toMap(value.services), name));
    const service = toMap(document?.value.services)[name];
    if (!document || service === undefined) throw new Error(`${id} doesn't exist, but another one extends it`);
    if (heirs.includes(id)) throw new Error(`${id} extends itself`);
    if (!isMap(service) || !service.extends) return service;

    const { extends: link, ...own } = service;
    const resolve = (text: YamlValue | undefined) => fillIn(text, scope.env);
    const other = isMap(link) && link.file ? toAbsolutePath(scope.folder, resolve(link.file)) : undefined;
    const inner = other ? { ...scope, folder: folderOf(other) } : scope;
    const sources = other ? (await this.files.read(other)).map((one) => this.#relocate(one, inner)) : documents;
    const parent = await this.#extend(sources, other ?? file, resolve(isMap(link) ? link.service : link), inner, [
      ...heirs,
      id,
    ]);

    if (heirs.length === 0) this.draft.routine.add(['services', name, 'extends']);
    return mergeServices(withoutResets(parent, document.resets, name), own, resolve);
  }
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
