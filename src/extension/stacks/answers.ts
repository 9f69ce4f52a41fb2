import { mapValues } from 'es-toolkit/object';
import type { ExtensionContext } from 'vscode';
import { migrateSources } from '../migrate-memory';

/** The origin of a stack file's variables on one swarm, besides the editor's environment. */
export interface VariableSource {
  /** The URI of a variables file. */
  readonly file?: string;
  /** The URIs of the project's variables files, as they were when the user chose them. */
  readonly projectFiles?: readonly string[];
  /** The values that the user typed for variables that the variables file doesn't set. */
  readonly values: Readonly<Record<string, string>>;
}

/** The user's saved answers for running this workspace's stack files. */
export interface Answers {
  /** The sources of variables, keyed by swarm and stack file. */
  readonly sources: Readonly<Record<string, VariableSource>>;
  /** The missing files that are treated as empty. */
  readonly files: readonly string[];
  /** The stacks that *Run It Here* deployed. Later deployments of these stacks also use *Run It Here*. */
  readonly stacks: readonly string[];
}

const keyOf = ({ storageUri }: ExtensionContext) => `swarmscope.answers ${storageUri ?? ''}`;

const choicesKey = 'swarmscope.choices';

export async function readAnswers(context: ExtensionContext): Promise<Answers> {
  const text = await context.secrets.get(keyOf(context));
  const stored: Partial<Answers> = text ? JSON.parse(text) : (context.workspaceState.get(choicesKey) ?? {});
  const { files = [], stacks = [] } = stored;
  return { sources: migrateSources(stored, context.workspaceState), files, stacks };
}

/**
 * Saves answers in the editor's encrypted secret storage, because they may include passwords. An editor without a key
 * ring forgets that storage when it closes, so the workspace's state keeps all but the typed values.
 */
export async function rememberAnswers(context: ExtensionContext, more: Partial<Answers>): Promise<void> {
  const before = await readAnswers(context);
  const all: Answers = {
    sources: { ...before.sources, ...more.sources },
    files: [...new Set([...before.files, ...(more.files ?? [])])],
    stacks: [...new Set([...before.stacks, ...(more.stacks ?? [])])],
  };
  await context.secrets.store(keyOf(context), JSON.stringify(all));

  const sources = mapValues(all.sources, (source) => ({ ...source, values: {} }));
  await context.workspaceState.update(choicesKey, { ...all, sources });
}
