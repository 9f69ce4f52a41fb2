import { messageOf } from '../../api/errors';
import { fileLineText } from '../../formats/file-line';
import { breakLongLines } from '../../formats/long-lines';
import { english } from '../../formats/message';
import { escapeCiCommands, oneLineIn } from '../../formats/one-line';
import { stops } from '../../problems/judgement';
import { isMilder } from '../../problems/level';
import { distinctProblems } from '../../rules/check/check';
import { isFileProblem } from '../../stack/checks/file-problem';
import { isSafeFix } from '../../stack/fixes/fix-all';
import type { OpenedProject, OpenRequest } from '../../stack/project/open';
import { isUnsure, openProject } from '../../stack/project/open';
import { analyse } from '../../trials/analysis/analyse';
import type { AnalysedStack } from '../../trials/analysis/analysis';
import { listFileJudgements } from '../../trials/judge/in-files';
import { findFixable, fixFiles } from '../../trials/repair/fix-files';
import { adviseCorrection } from '../../trials/report/correction';
import { fileEntryOf } from '../../trials/report/of-files';
import { annotateReport } from '../annotations';
import { engineOf, engineVersionOf, refuseSecondBase } from '../arguments';
import { clusterOf } from '../chosen-cluster';
import { readIgnoredCodes } from '../explain/codes';
import { readGate } from '../gate';
import { machineFiles, readPaths, requireNamedStack } from '../open';
import { printHelp } from '../options/help';
import type { OptionValues } from '../options/read';
import { readCommandLine } from '../options/read';
import { OutsideFiles } from '../outside-files';
import { lineWidth, paletteOf } from '../palette';
import { skipOtherFiles } from '../patterns';
import { foundText, noStackText, projectDisk, shownPath } from '../project';
import { variablesOf } from '../stack-files';
import { catchFailure, printError, UsageError } from '../usage';
import { checkFormats, countFixes } from './formats';

type Values = OptionValues<'check'>;

export async function check(args: readonly string[]): Promise<number> {
  const { values, positionals } = readCommandLine('check', args);
  if (values.help) return printHelp('check');
  if ((values.host ?? values.context) !== undefined) refuseSecondBase(values);
  if (values['unsafe-fixes'] && !values.fix && !values.diff)
    throw new UsageError('--unsafe-fixes needs --fix or --diff');
  if (values.diff && values.format !== 'text') throw new UsageError('--diff has no other format than text');

  return catchFailure(async () => checkPaths(values, await skipOtherFiles(positionals, values.matches)));
}

async function checkPaths(values: Values, positionals: readonly string[]): Promise<number> {
  const engine = engineOf(values) && engineVersionOf(values);
  const ignore = readIgnoredCodes(values.ignore);

  const { request, shownPath } = readPaths(values, positionals);
  const { opened, errors } = await openEach(request, values);
  for (const error of errors) printError(error);
  if (opened.stacks.length === 0 && errors.length > 0) return 2;

  const outside = new OutsideFiles(values);
  const files = machineFiles(variablesOf(values), { read: outside.read, shownPath });
  const settings = { files, cluster: await clusterOf(values), engine, ignore, gate: readGate(values) };
  const remarks = values.format === 'text' ? process.stdout : process.stderr;

  const accepts = values['unsafe-fixes'] ? () => true : isSafeFix;
  const fixed = values.fix || values.diff ? await fixFiles(opened, settings, accepts) : [];
  const isWritten = values.diff || fixed.length === 0 || (await import('./fix')).writeFixes(fixed, remarks);

  const change =
    values.base === undefined
      ? undefined
      : await (await import('../base')).analyseChange(opened, settings, values, outside);
  const analysis = change ?? (await analyse(opened, settings));
  const { stacks, unread, notices } = analysis;
  for (const line of new Set([...notices.map(english), ...unread.map(({ error }) => error)])) printError(line);

  // An unreadable file gives the status 2, but doesn't hide the problems in the others.
  const hasFailed = errors.length > 0 || unread.some((one) => !isUnsure(one.opened)) || !isWritten;
  if (values.diff) {
    const { formatDiff } = await import('./fix');
    for (const file of fixed) process.stdout.write(formatDiff(file, values['show-values'] ?? false));
    return hasFailed ? 2 : Number(fixed.length > 0);
  }

  const shown = { stacks: analysis.loaded, project: opened.stacks[0]?.project, known: analysis.cluster };
  const judgements = stacks.flatMap((stack) => stack.judgements);
  const found = await outside.hiddenIn(listFileJudgements(stacks), shown);
  const silenced = judgements.filter(({ outcome }) => outcome === 'silenced').map(({ problem }) => problem);
  const sources = stacks.flatMap(({ written }) => written.sources);
  const documents = new Map(sources.map(({ name, document }) => [name, document]));

  const { isTTY } = process.stdout;
  const style = {
    showsNotes: values.notes,
    showsLines: isTTY && !outside.hasOutsideStack,
    silenced: distinctProblems(silenced.filter(isFileProblem)).length,
    palette: paletteOf(),
  };
  const summary = change ? `${change.base.summary}\n` : searchSummary(opened);
  remarks.write(escapeCiCommands(summary));
  if (values.annotate)
    annotateReport({ problems: found.filter(({ level }) => level !== 'note').map(fileEntryOf), sections: [] });
  const printed = checkFormats[values.format](found, documents, style);
  // In a pipe, each entry keeps its one line.
  process.stdout.write(isTTY && values.format === 'text' ? breakLongLines(printed, lineWidth()) : printed);
  if (values.format === 'text')
    process.stdout.write(countFixes(await findFixable(analysis, files)) + correctionText(stacks, change !== undefined));
  for (const { problem, acceptedAt } of judgements)
    if (acceptedAt) printError(`the comment at ${fileLineText(acceptedAt)} accepts ${problem.code}`);

  return hasFailed ? 2 : Number(judgements.some(stops));
}

/** A comparison is only about the stacks with a new problem. */
function correctionText(stacks: readonly AnalysedStack[], isComparison: boolean): string {
  const guessed = stacks.map((stack) => ({
    ...stack,
    hasProblem: stack.judgements.some(({ level }) => !isMilder(level, 'doubt')),
  }));
  const relevant = guessed.filter(({ hasProblem, isUnsure }) => !isComparison || (hasProblem && isUnsure));

  return adviseCorrection(relevant, shownPath)
    .map((line) => `${escapeCiCommands(breakLongLines(oneLineIn(line), lineWidth()))}\n`)
    .join('');
}

/** Opens what it can. A folder without a stack, or an invalid project file, gives an error. */
async function openEach(request: OpenRequest, { base }: Values) {
  const errors = new Set<string>();
  const onError = (error: unknown) => void errors.add(messageOf(error));
  const opened = await openProject({ ...request, includesNamesakes: true, onError }, projectDisk);
  requireNamedStack(opened, request.name);

  // A change may remove the last stack.
  const empty = (base === undefined ? opened.folders : []).flatMap(
    (project) => noStackText(project, project.folder) ?? [],
  );
  return { opened, errors: [...errors, ...empty] };
}

/** Says what the search of each folder has found and left out. */
function searchSummary({ folders, stacks }: OpenedProject): string {
  const summaries = folders.map((project) => {
    if (noStackText(project, project.folder)) return '';

    return foundText(
      project,
      stacks.filter((stack) => stack.project === project),
    );
  });
  return summaries.join('');
}
