import { formatJson } from '../formats/one-line';
import '../imitations/guests/install';
import path from 'node:path';
import type { ProfileName } from '../api';
import { disk } from '../client/user-files/node/disk';
import { english } from '../formats/message';
import { decodeTextFile, isUtf16, utf16WithoutBomError } from '../formats/text';
import { nodeTimers } from '../simulation/engine/listeners/host-timers';
import { useShellLibrary } from '../simulation/engine/listeners/shell-library';
import type { ClusterView } from '../stack/checks';
import { readLesson } from '../trials/exercises/lesson/read-lesson';
import { readScenario } from '../trials/exercises/scenario/read-scenario';
import type { ScenarioResult } from '../trials/exercises/scenario/report';
import { isUndecided, junitReport, textReport } from '../trials/exercises/scenario/report';
import type { RunOptions } from '../trials/exercises/scenario/run-scenario';
import { runTest } from '../trials/exercises/scenario/run-scenario';
import { engineOf } from './arguments';
import { clusterOf } from './chosen-cluster';
import { printHelp } from './options/help';
import { readCommandLine } from './options/read';
import { readFileUpTo } from './read-limited';
import { readImagesFile, stackFiles, variablesOf } from './stack-files';
import { tryLesson } from './try-lesson';
import { fileErrorText, isUsageError, printError, UsageError } from './usage';
import { writeAtomically } from './write-atomically';

const reporters = {
  text: textReport,
  junit: junitReport,
  json: (results: readonly ScenarioResult[]) => formatJson(results),
};

export async function test(args: readonly string[]): Promise<number> {
  const { values, positionals } = readCommandLine('test', args);
  if (values.help) return printHelp('test');

  const { output, only = '' } = values;
  const reporter = reporters[values.format];
  if (positionals.length === 0)
    throw new UsageError("give at least one scenario: 'swarmscope test shop.swarmtest.yml'");
  const engine = engineOf(values);
  useShellLibrary();
  let swarm: ClusterView | undefined;
  let images: string | undefined;
  let env: Record<string, string>;
  try {
    env = variablesOf(values);
    images = values.images === undefined ? undefined : readImagesFile(values.images).text;
    swarm = await clusterOf(values);
  } catch (error) {
    if (isUsageError(error)) throw error;
    printError((error as Error).message);
    return 2;
  }
  const results: ScenarioResult[] = [];
  for (const file of positionals) results.push(await runFile(file, only, env, { swarm, images, engine }));
  if (output === undefined) process.stdout.write(reporter(results));
  else {
    await writeAtomically(output, reporter(results));
    process.stdout.write(textReport(results));
  }
  if (results.some(({ problems }) => problems.length > 0)) return 2;

  const all = results.flatMap(({ tests }) => tests);
  if (all.some(({ failure }) => failure)) return 1;
  return all.some(isUndecided) ? 2 : 0;
}

async function runFile(
  file: string,
  only: string,
  env: Record<string, string>,
  { engine, ...given }: Pick<RunOptions, 'swarm' | 'images'> & { readonly engine?: ProfileName },
): Promise<ScenarioResult> {
  let text: string;
  try {
    text = decodeTextFile(readFileUpTo(file));
  } catch (error) {
    return { file, tests: [], problems: [{ line: 1, column: 1, message: fileErrorText(file, error) }] };
  }
  if (isUtf16(text)) return { file, tests: [], problems: [{ line: 1, column: 1, message: utf16WithoutBomError }] };
  if (/\.(md|markdown)$/i.test(file)) {
    const { lesson, problems } = readLesson(text);
    return { file, problems, tests: problems.length > 0 ? [] : await tryLesson(lesson, given.images) };
  }
  const { document, cluster, tests, problems } = readScenario(text);
  const at = ({ start }: { readonly start: number }) => document.position(start);
  if (problems.length > 0) {
    return { file, tests: [], problems: problems.map(({ place, message }) => ({ ...at(place), message })) };
  }
  const files = {
    folder: path.dirname(path.resolve(file)),
    env,
    read: stackFiles.read,
  };
  const results: ScenarioResult['tests'][number][] = [];
  for (const selected of tests.filter((test) => test.name.includes(only))) {
    const { name, took, failure, notChecked } = await runTest(
      { ...cluster, profile: engine ?? cluster.profile },
      selected,
      {
        host: nodeTimers,
        files,
        disk,
        ...given,
      },
    );
    results.push({
      name,
      ...at(selected.place),
      took,
      ...(failure ? { failure: { ...at(failure.place), message: failure.message, at: failure.at } } : {}),
      notChecked: notChecked?.map(english),
    });
  }
  return { file, tests: results, problems: [] };
}
