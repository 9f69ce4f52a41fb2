// Finds and reads the files of a repository that may have commands: scripts, pipelines and manuals.
import { isRecord } from '../../../formats/collections';
import { say } from '../../../formats/message';
import { decodeTextFile } from '../../../formats/text';
import { memoizeByObject } from '../../../simulation/runtime/once';
import { folderOf, toAbsolutePath } from '../../compose/paths';
import { SourceDocument } from '../../yaml/source';
import type { ProjectDisk } from '../disk';
import { baseName, pathParts, staysInRepository } from '../disk';
import type { LeftOut } from '../types';
import { readMakefile, readManual, readPowerShell } from './dialects';
import type { Fields, Steps } from './pipelines';
import { fieldsOf, readPipeline, readWorkflow } from './pipelines';
import { readShell } from './shell';
import { anyText } from './variables';

export interface Script extends Steps {
  readonly path: string;
  readonly isManual: boolean;
  /** The folders in which its commands may start, the likeliest first. */
  readonly folders: readonly string[];
  /** The services of a Compose file, which has no commands for the user's machine. */
  readonly services?: Fields;
}

/** The search reads this many files of each kind, the nearest to the top first, and none that is larger. */
export const scriptLimits = { files: 1_000, bytes: 1024 ** 2 };

/** The first pattern that fits a file's name gives its kind. */
const kinds = [
  ['pipeline', /\.ya?ml$|^package\.json$/i],
  ['manual', /\.(?:md|markdown|rst|adoc)$|^readme(?:\.txt)?$/i],
  ['makefile', /\.(?:mk|just)$|^(?:(?:gnu)?make|just)file$/i],
  ['powershell', /\.ps1$/i],
  ['shell', /\.(?:sh|bash|zsh)$/i],
  ['unknown', /^[^.]+$/],
] as const;

type Kind = (typeof kinds)[number][0];

const readers = {
  manual: readManual,
  makefile: readMakefile,
  powershell: readPowerShell,
  shell: readShell,
  unknown: readShell,
};
const remoteName = /^\s*url\s*=.*[:/]([\w.-]+\/[\w.-]+?)(?:\.git)?\/?\s*$/m;

/** Rules out most of a repository's files with one test. */
const anyKind = new RegExp(kinds.map(([, { source }]) => source).join('|'), 'i');

function kindOf(path: string): Kind | undefined {
  const name = baseName(path);
  return anyKind.test(name) ? kinds.find(([, pattern]) => pattern.test(name))?.[0] : undefined;
}

export const isManual = (path: string): boolean => kindOf(path) === 'manual';

/** Two manuals may describe unrelated examples, but a repository's scripts deploy to one swarm. */
export const deployToOneSwarm = (one: string, other: string): boolean =>
  one === other || !(isManual(one) || isManual(other));

interface ScriptFile {
  readonly path: string;
  readonly kind: Kind;
  readonly text: string;
  script?: Script;
}

/** Reads each file once, and parses only those that a question needs. */
export class RepositoryScripts {
  /** The files that a limit has left unread, once `find` has been called. */
  readonly unread: LeftOut[] = [];
  #files: Promise<ScriptFile[]> | undefined;

  constructor(
    readonly root: string,
    private readonly paths: readonly string[],
    private readonly disk: ProjectDisk,
  ) {}

  async find(isWanted: (text: string, path: string) => boolean): Promise<Script[]> {
    this.#files ??= this.#readFiles();

    const scripts: Script[] = [];
    for (const file of await this.#files) {
      if (!isWanted(file.text, file.path) || !(await staysInRepository(this.root, file.path, this.disk))) continue;

      file.script ??= await this.#parse(file);
      scripts.push(file.script);
    }
    return scripts;
  }

  async #readFiles(): Promise<ScriptFile[]> {
    const tooMany = say(
      'the search for deploy and build commands stops here, at its limit of {0} files of one kind',
      scriptLimits.files,
    );
    const tooLarge = say('the search for deploy and build commands has a limit of 1 MB for a file');

    const files: (ScriptFile & { readonly depth: number })[] = [];
    for (const [kind, paths] of Map.groupBy(this.paths, kindOf)) {
      if (kind === undefined) continue;

      const nearest = paths.map((path) => ({ path, depth: pathParts(path).length })).sort((a, b) => a.depth - b.depth);
      const [beyond] = nearest.splice(scriptLimits.files);
      if (beyond) this.unread.push({ path: beyond.path, kind: 'limit', reason: tooMany });

      for (const { path, depth } of nearest) {
        const size = (await this.disk.stat(path))?.size ?? 0;
        if (size <= scriptLimits.bytes) files.push({ path, kind, depth, text: await this.#readText(path) });
        // A large file without an ending is a program or data.
        else if (kind !== 'unknown') this.unread.push({ path, kind: 'limit', reason: tooLarge });
      }
    }
    return files.sort((a, b) => a.depth - b.depth);
  }

  #readText(path: string): Promise<string> {
    return this.disk.read(path).then(decodeTextFile, () => '');
  }

  async #parse({ path, kind, text }: ScriptFile): Promise<Script> {
    const empty = {
      path,
      isManual: kind === 'manual',
      folders: [folderOf(path), this.root],
      commands: [],
      actions: [],
    };
    if (kind !== 'pipeline') return { ...empty, commands: readers[kind](text) };

    const { value } = new SourceDocument(text);
    const top = fieldsOf(value);
    if (isRecord(top.services) && !top.steps) return { ...empty, folders: [folderOf(path)], services: top.services };

    const repository = await this.#readRepositoryName();
    const isWorkflow = isRecord(top.jobs) && ('on' in top || baseName(folderOf(path)) === 'workflows');
    if (isWorkflow) return { ...empty, folders: [this.root], ...readWorkflow(top, repository) };

    return { ...empty, commands: readPipeline(value, repository) };
  }

  /** Returns the `owner/name` after which pipelines name their images. Only that is taken from Git's settings. */
  async #readRepositoryName(): Promise<string> {
    const path = toAbsolutePath(this.root, '.git/config');
    const settings = (await this.disk.stat(path))?.kind === 'file' ? await this.#readText(path) : '';
    return (remoteName.exec(settings)?.[1] ?? `${anyText}/${baseName(this.root)}`).toLowerCase();
  }
}

const readersByList = memoizeByObject((_paths: readonly string[]) =>
  memoizeByObject((_disk: ProjectDisk) => new Map<string, RepositoryScripts>()),
);

/** The search and each trial of a project share one reader, as they share the list of its files. */
export function scriptsAmong(root: string, paths: readonly string[], disk: ProjectDisk): RepositoryScripts {
  const byRoot = readersByList(paths)(disk);
  const scripts = byRoot.get(root) ?? new RepositoryScripts(root, paths, disk);
  byRoot.set(root, scripts);
  return scripts;
}
