import type { ExtensionContext } from 'vscode';

/** The origin of a stack file's variables on one swarm, besides the editor's environment. */
export interface VariableSource {
  /** URI of a file of variables. */
  readonly file?: string;
  /** Typed values for variables that the file lacks. */
  readonly values: Readonly<Record<string, string>>;
}

/** What the user answered when stack files of this workspace were to run. */
export interface Answers {
  /** Values for the simulation from earlier releases, which shared them among all files. */
  readonly variables: Readonly<Record<string, string>>;
  /** By swarm and stack file. */
  readonly sources: Readonly<Record<string, VariableSource>>;
  /** Files that are not there, and count as empty. */
  readonly files: readonly string[];
  /** Stacks that *Run It Here* deployed: their updates go the same way. */
  readonly stacks: readonly string[];
}

const keyOf = ({ storageUri }: ExtensionContext) => `swarmscope.answers ${storageUri ?? ''}`;

export async function readAnswers(context: ExtensionContext): Promise<Answers> {
  const text = (await context.secrets.get(keyOf(context))) ?? '{}';
  const { variables = {}, sources = {}, files = [], stacks = [] }: Partial<Answers> = JSON.parse(text);
  return { variables, sources, files, stacks };
}

/** Among the answers are passwords: the editor keeps them encrypted. */
export async function rememberAnswers(
  context: ExtensionContext,
  more: Partial<Omit<Answers, 'variables'>>,
): Promise<void> {
  const before = await readAnswers(context);
  const all: Answers = {
    variables: before.variables,
    sources: { ...before.sources, ...more.sources },
    files: [...new Set([...before.files, ...(more.files ?? [])])],
    stacks: [...new Set([...before.stacks, ...(more.stacks ?? [])])],
  };
  await context.secrets.store(keyOf(context), JSON.stringify(all));
}
