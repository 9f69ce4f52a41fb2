import { escapeCiCommands } from '../../formats/one-line';
import type { Diagnostic, StackToCheck } from '../../stack/checks';
import { checkStacks, readContents } from '../../stack/checks';
import type { CheckOptions } from '../../stack/checks/check';
import { distinctFindings } from '../../stack/checks/check';
import type { FileContents } from '../../stack/checks/rules/files';
import { isIgnoredByGit } from '../../stack/project/git-ignore';
import type { SourceDocument } from '../../stack/yaml/source';
import { engineOf, engineVersionOf } from '../arguments';
import { readIgnoredCodes } from '../explain/codes';
import { printHelp } from '../options/help';
import { readCommandLine } from '../options/read';
import { OutsideFiles } from '../outside-files';
import { paletteOf } from '../palette';
import { projectDisk, shownPath } from '../project';
import { clusterOf } from '../real-swarm';
import { readClusterFile, variablesOf } from '../stack-files';
import { isUsageError, printError } from '../usage';
import { checkFormats } from './formats';
import { StackLoader } from './load';
import type { Selection } from './selection';
import { selectStacks } from './selection';

export async function check(args: readonly string[]): Promise<number> {
  const { values, positionals } = readCommandLine('check', args);
  if (values.help) return printHelp('check');

  const engine = engineOf(values) && engineVersionOf(values);
  const ignore = readIgnoredCodes(values.ignore);

  // An unreadable file gives the status 2, but doesn't hide the findings in the others.
  const errors = new Set<string>();
  const onError = (error: unknown) => {
    if (isUsageError(error)) throw error;
    const { message } = error as Error;
    if (!errors.has(message)) printError(message);
    errors.add(message);
  };

  const selections = await selectStacks(values, positionals, onError);
  if (selections.length === 0) return 2;

  const results: Diagnostic[][] = [];
  const documents = new Map<string, SourceDocument>();
  try {
    const selectedFiles = selections.flatMap(({ stacks }) => stacks).flatMap(({ files }) => files);
    const loader = new StackLoader(variablesOf(values), selectedFiles);
    const cluster = await clusterOf(values);

    for (const selection of selections) {
      const stacks = await loadSelection(selection, loader, onError);
      const outside = new OutsideFiles(values['show-values']);
      const found = await checkSelection(selection, stacks, { cluster, engine, ignore }, outside);
      const read = stacks.map(({ stack, name }) => ({ loaded: stack, stack: name }));
      results.push(await outside.hiddenIn(found, { stacks: read, project: selection.project, known: cluster }));

      const sources = stacks.filter(({ isNeighbour }) => !isNeighbour).flatMap(({ stack }) => stack.sources);
      for (const { name, document } of sources) documents.set(name, document);
    }
  } catch (error) {
    onError(error);
    return 2;
  }

  const found = distinctFindings(results.flat());
  const summaries = escapeCiCommands(selections.map(({ summary = '' }) => summary).join(''));
  (values.format === 'text' ? process.stdout : process.stderr).write(summaries);
  const { isTTY } = process.stdout;
  const style = { hidesNotes: isTTY && !values.notes, showsLines: isTTY, palette: paletteOf() };
  process.stdout.write(checkFormats[values.format](found, documents, style));

  if (errors.size > 0) return 2;
  return found.some(({ severity }) => severity === 'error' || severity === values['fail-on']) ? 1 : 0;
}

async function loadSelection(
  { stacks, neighbours }: Selection,
  loader: StackLoader,
  onError: (error: unknown) => void,
): Promise<StackToCheck[]> {
  const loaded: StackToCheck[] = [];
  for (const stack of stacks) await loader.load(stack).then((found) => loaded.push(found), onError);

  for (const stack of neighbours) {
    // An unreadable neighbour is a matter for its own check.
    const found = await loader.load(stack).catch(() => undefined);
    if (found) loaded.push({ ...found, isNeighbour: true });
  }
  return loaded;
}

/** Checks loaded stacks with the settings of their project, which the options override. */
async function checkSelection(
  { project, isFolder }: Selection,
  stacks: readonly StackToCheck[],
  { cluster, engine, ignore = [] }: CheckOptions,
  { read }: OutsideFiles,
): Promise<Diagnostic[]> {
  const contents = new Map<string, string | null>();
  for (const { stack } of stacks) for (const [file, data] of await readContents(stack, read)) contents.set(file, data);

  if (project?.cluster !== undefined) cluster ??= readClusterFile(shownPath(project.cluster));
  return checkStacks(stacks, {
    cluster,
    contents,
    engine,
    ignore: [...ignore, ...(project?.ignore ?? [])],
    isProject: project !== undefined,
    gitIgnored: project && isFolder ? await missingAndIgnored(contents, project.root) : undefined,
  });
}

async function missingAndIgnored(contents: FileContents, root: string): Promise<Set<string>> {
  const files = new Set<string>();
  for (const [file, data] of contents)
    if (data === null && (await isIgnoredByGit(root, file, projectDisk))) files.add(file);
  return files;
}
