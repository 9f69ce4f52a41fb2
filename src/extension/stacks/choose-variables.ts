import * as vscode from 'vscode';
import { formatMessage } from '../../formats/message';
import { describeDefaultedValue } from '../../rules/variables/defaulted-value';
import type { LoadedStack } from '../../stack';
import type { findDefaultedValues } from '../../stack/change/unset-uses';
import { unsetVariables } from '../../trials/plan/unset-variables';
import { t } from '../../views/model/l10n';
import type { StackVariables, SwarmIdentity, Variables } from '../stack-files/variables';
import { projectVariablesOf } from '../stack-files/variables';
import type { StackSource } from './files';
import { baseName, loadDeployable, loadFile, originOf } from './files';

/** Prompts for the source of a stack file's variables on one swarm. Returns false if the user cancels. */
export async function chooseVariables(
  store: StackVariables,
  stack: StackSource,
  swarm: SwarmIdentity,
  { onlyFiles = false, defaulted = [] }: { onlyFiles?: boolean; defaulted?: readonly string[] } = {},
): Promise<boolean> {
  const { source } = await store.of(stack, swarm);
  const useFile = async (uri: vscode.Uri | undefined) => {
    if (uri) await store.choose(stack, swarm, { values: source.values, file: uri.toString() });
    return uri !== undefined;
  };
  const folder = vscode.Uri.joinPath(originOf(stack).file, '..');
  const entries = await vscode.workspace.fs.readDirectory(folder).then(undefined, () => []);
  const beside = (entries as [string, vscode.FileType][])
    .filter(([name, type]) => /^\.env|\.env$/.test(name) && !(type & vscode.FileType.Directory))
    // List `.env` last: it usually holds development values, so Enter alone shouldn't pick it.
    .sort(([a], [b]) => Number(a === '.env') - Number(b === '.env'))
    .map(([name]) => vscode.Uri.joinPath(folder, name));
  const title = titleOf(stack, swarm);
  const projectFiles = projectVariablesOf(stack);
  const ofProject = {
    label: `$(repo) ${t('Use the variables from swarmscope.yml')}`,
    description: projectFiles.map((uri) => vscode.workspace.asRelativePath(vscode.Uri.parse(uri))).join(' + '),
    run: () => store.choose(stack, swarm, { values: source.values, projectFiles }).then(() => true),
  };
  const files = [
    ...(projectFiles.length > 0 ? [ofProject] : []),
    ...beside.map((uri) => ({
      label: `$(file) ${baseName(uri)}`,
      description: uri.toString() === source.file ? t('current') : '',
      run: () => useFile(uri),
    })),
    {
      label: `$(folder-opened) ${t('Another file…')}`,
      run: async () => useFile((await vscode.window.showOpenDialog({ title, defaultUri: folder }))?.[0]),
    },
  ];
  const others = [
    {
      label: `$(edit) ${t('Enter values…')}`,
      run: () => enterValues(store, stack, swarm, [...defaulted, ...Object.keys(source.values)]),
    },
    {
      label: `$(clear-all) ${t('Use only the editor’s environment variables')}`,
      description: t('Stops using the chosen variables file and the values that you entered'),
      run: () => store.choose(stack, swarm, { values: {} }).then(() => true),
    },
  ];
  const placeHolder = t('Swarmscope remembers your choice for this file and swarm.');
  const picked = await vscode.window.showQuickPick(onlyFiles ? files : [...files, ...others], { title, placeHolder });
  return picked?.run() ?? false;
}

const titleOf = (stack: StackSource, { name = t('the simulated swarm') }: SwarmIdentity): string =>
  t('Variables to use for the file {0} on {1}', baseName(originOf(stack).file), name);

/** A converted stack can't define its variables before it has the right file of them, which these dialogs ask for. */
const loadWith = (stack: StackSource, env: Variables['env']) =>
  loadDeployable(stack, env).catch(async () => ({ env, loaded: await loadFile(stack, env) }));

/** Prompts for each unset variable, and for those in `more`. Returns false if the user cancels. */
async function enterValues(
  store: StackVariables,
  stack: StackSource,
  swarm: SwarmIdentity,
  more: readonly string[],
): Promise<boolean> {
  const { source, env: given } = await store.of(stack, swarm);
  const { loaded, env } = await loadWith(stack, given);
  const unset = unsetVariables(loaded, env).map(({ name }) => name);
  const values = { ...source.values };
  const names = [...new Set([...unset, ...more])];
  if (names.length === 0)
    throw new Error(t('All variables of {0} have a value already.', baseName(originOf(stack).file)));
  for (const name of names) {
    const value = await vscode.window.showInputBox({
      title: titleOf(stack, swarm),
      prompt: t('Value of {0}', name),
      value: values[name],
      password: isSecretName(name),
      ignoreFocusOut: true,
    });
    if (value === undefined) return false;
    values[name] = value;
  }
  await store.choose(stack, swarm, { ...source, values });
  return true;
}

/** Returns true if an input box should mask the variable's value. */
export const isSecretName = (name: string): boolean => /pass|pwd?\b|secret|token|key/i.test(name);

/**
 * Returns the variables for deploying to a real swarm, after prompting for unset ones. Prompts for a variable with a
 * default only if `defaultedIn` finds that the default would replace a deployed value. Returns undefined if the user
 * cancels.
 */
export async function settleVariables(
  store: StackVariables,
  stack: StackSource,
  swarm: SwarmIdentity,
  defaultedIn: (loaded: LoadedStack, env: Variables['env']) => Promise<ReturnType<typeof findDefaultedValues>>,
): Promise<Variables | undefined> {
  for (;;) {
    const variables = await store.of(stack, swarm);
    const { title, problem } = variables;
    const { loaded, env } = await loadWith(stack, variables.env);
    const unset = unsetVariables(loaded, env);
    const defaulted = await defaultedIn(loaded, env);
    const open = [...new Set([...unset.map(({ name }) => name), ...defaulted.map(({ variable }) => variable)])];
    if (open.length === 0 && !problem) return variables;
    const [pick, enter] = [t('Choose a File…'), t('Enter Values…')];
    const leave =
      defaulted.length === 0 ? t('Leave Empty') : unset.length === 0 ? t('Use the Default') : t('Leave Unset');
    const buttons = problem
      ? [pick]
      : unset.some(({ isRequired }) => isRequired)
        ? [pick, enter]
        : [pick, enter, leave];
    const names = open.join(', ');
    const question =
      open.length === 1
        ? t('The variable {0} isn’t set for {1}.', names, swarm.name ?? '')
        : t('The variables {0} aren’t set for {1}.', names, swarm.name ?? '');
    const detail = [
      ...(unset.length > 0
        ? [t('An unset variable becomes empty on the real swarm. docker stack deploy doesn’t read .env.')]
        : []),
      ...defaulted.map(({ variable, places }) => formatMessage(describeDefaultedValue(variable, places), t)),
      title,
    ].join('\n\n');
    const [text, more] = problem ? [problem, title] : [question, detail];
    const chosen = await vscode.window.showWarningMessage(text, { modal: true, detail: more }, ...buttons);
    if (chosen === undefined) return undefined;
    if (chosen === leave) return variables;
    const asking =
      chosen === pick
        ? chooseVariables(store, stack, swarm, { onlyFiles: true })
        : enterValues(store, stack, swarm, open);
    if (!(await asking)) return undefined;
  }
}
