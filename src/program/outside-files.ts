// A stack file may come from a pull request, and name any file of the machine. No output may quote such a file.
import path from 'node:path';
import { disk } from '../client/user-files/node/disk';
import type { QuotedOutput } from '../formats/credentials/private-texts';
import { withoutPrivateTexts } from '../formats/credentials/private-texts';
import { decodeTextFile } from '../formats/text';
import type { Files } from '../simulation/unix/files';
import type { ClusterView } from '../stack/checks';
import { repositoryOf, staysInRepository } from '../stack/project/disk';
import type { Project } from '../stack/project/types';
import type { StackWithVariables } from '../stack/snapshot/private-values';
import type { OutputValues } from './passed-on';
import { isPassedOn } from './passed-on';
import { projectDisk, shownPath } from './project';
import { stackFiles } from './stack-files';
import { printError } from './usage';

export interface ReadStacks {
  readonly stacks: readonly StackWithVariables[];
  readonly project?: Project | undefined;
  /** The swarm. A text that it has is no secret of an outside file. */
  readonly known?: ClusterView | undefined;
}

/** Reads the files that stack files name, and afterwards hides those from outside the repository in the result. */
export class OutsideFiles {
  readonly #texts = new Map<string, () => string>();
  readonly #outputs = new Map<string, QuotedOutput>();
  /** True once `hiddenIn` has found a stack file that links out of its repository. */
  hasOutsideStack = false;

  /** `reachesProxyFiles` tells whether a trial gives the stacks a proxy's files from a real manager. */
  constructor(
    private readonly values: OutputValues = {},
    private readonly reachesProxyFiles: (stacks: ReadStacks['stacks']) => boolean = () => false,
    private readonly readFile = stackFiles.read,
  ) {}

  readonly read = async (file: string): Promise<Uint8Array> => {
    const bytes = await this.readFile(file);
    this.#texts.set(path.resolve(file), () => decodeTextFile(bytes));
    return bytes;
  };

  readonly disk: Files = {
    ...disk,
    read: (file) => {
      const content = disk.read(file);
      if (content !== undefined) this.#texts.set(path.resolve(file), () => String(content));
      return content;
    },
  };

  readonly onOutput = (quoted: QuotedOutput): void => void this.#outputs.set(quoted.sentence, quoted);

  /** Returns what the output may show of a result: nothing of outside files, and no private value if it is passed on. */
  async hiddenIn<Result>(result: Result, read: ReadStacks): Promise<Result> {
    if (this.values['show-values']) return result;

    const shown = await this.#hideOutsideTexts(result, read);
    if (!isPassedOn(this.values)) return shown;

    const { withoutPrivateValues } = await import('../stack/snapshot/private-values');
    return withoutPrivateValues(shown, { swarm: read.known, stacks: read.stacks });
  }

  /** Tells the user if it has hidden any. */
  async #hideOutsideTexts<Result>(result: Result, { stacks, project, known }: ReadStacks): Promise<Result> {
    const outside = await this.#outside(stacks, project);
    const hasProxyFiles = this.reachesProxyFiles(stacks);
    const [first] = outside;
    if (first === undefined && !hasProxyFiles) return result;

    const textsOf = (isOutside: boolean) =>
      [...this.#texts].flatMap(([file, text]) => (outside.includes(file) === isOutside ? text() : []));
    const open = [
      ...textsOf(false),
      ...stacks.flatMap(({ loaded, stack = '' }) => [
        stack,
        loaded.folder,
        ...loaded.sources.map(({ name, document }) => (outside.includes(path.resolve(name)) ? '' : document.text)),
      ]),
      ...outside,
      jsonOf(known),
    ];
    const hidden = withoutPrivateTexts(result, { texts: textsOf(true), outputs: [...this.#outputs.values()], open });

    if (jsonOf(hidden) !== jsonOf(result))
      printError(
        `some texts are hidden, because ${first === undefined ? "a proxy's file" : shownPath(first)} is outside the repository. --show-values shows them`,
      );
    return hidden;
  }

  async #outside(stacks: ReadStacks['stacks'], project: Project | undefined): Promise<string[]> {
    const chosen = new Set(stacks.flatMap(({ loaded }) => loaded.sources).map(({ name }) => path.resolve(name)));
    const roots = new Set(project && [project.root]);
    for (const folder of new Set(stacks.map(({ loaded }) => loaded.folder)))
      roots.add(await rootOf(path.resolve(folder)));

    const outside: string[] = [];
    for (const file of this.#texts.keys()) {
      if (chosen.has(file) ? await linksOut(file) : !(await isInAny(roots, file))) outside.push(file);
    }
    this.hasOutsideStack = outside.some((file) => chosen.has(file));
    return outside;
  }
}

/** Without Git, the current folder stands for the repository if it has the stack. */
async function rootOf(folder: string): Promise<string> {
  const repository = await repositoryOf(folder, projectDisk);
  if (repository !== undefined) return repository;

  return (await staysInRepository(process.cwd(), folder, projectDisk)) ? process.cwd() : folder;
}

/** The user may name a stack file anywhere, but a pull request may have turned the repository's file into a link. */
async function linksOut(file: string): Promise<boolean> {
  const repository = await repositoryOf(path.dirname(file), projectDisk);
  return repository !== undefined && !(await staysInRepository(repository, file, projectDisk));
}

async function isInAny(roots: ReadonlySet<string>, file: string): Promise<boolean> {
  for (const root of roots) if (await staysInRepository(root, file, projectDisk)) return true;
  return false;
}

const jsonOf = (data: unknown): string =>
  JSON.stringify(data ?? '', (_, value) => (typeof value === 'bigint' ? String(value) : value));
