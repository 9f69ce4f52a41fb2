// Deploys a converted stack to an invented swarm, as it would be after the conversion's steps.
import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import type { Conversion, ConvertOptions } from '../../from-compose/convert';
import { convertCompose } from '../../from-compose/convert';
import type { TriedConversion } from '../../from-compose/summary';
import type { Judgement } from '../../problems/judgement';
import { stops } from '../../problems/judgement';
import { codesOf } from '../../problems/problem';
import { refusalProblem } from '../../rules/syntax/refused';
import { exitLoop } from '../../rules/tasks/exit-loop';
import { shortName } from '../../stack/convert/namespace';
import type { ProjectDisk } from '../../stack/project/disk';
import { relativePath } from '../../stack/project/disk';
import type { OpenedStack } from '../../stack/project/open';
import { analyse } from '../analysis/analyse';
import type { TrialRequest } from '../analysis/analysis';
import { judge } from '../judge/judge';
import { planOf } from '../plan/verdict';
import type { DrainResult } from './drain';
import { drainEachNode } from './drain';

export interface ConversionRequest extends ConvertOptions {
  readonly disk: ProjectDisk;
  readonly trial: Pick<TrialRequest, 'host' | 'disk' | 'onOutput'>;
}

/** Throws if the project can't be read. */
export async function tryConversion(request: ConversionRequest): Promise<TriedConversion> {
  const conversion = await convertCompose(request);
  let drained: DrainResult = { lost: [], undecided: [] };
  const planned = await planConversion(conversion, request, async (copy) => {
    drained = await drainEachNode(copy);
  });
  const found = planned.filter(({ isListed }) => isListed);

  // A service that another one merely starts after counts as a server, until the trial shows that it ends.
  const oneOffs = found
    .flatMap(({ problem }) => (codesOf(problem).includes(exitLoop.code) && problem.services) || [])
    .map((name) => shortName(conversion.stack, name))
    .filter((name) => !conversion.called.includes(name));
  if (oneOffs.length > 0 && !request.oneOffs) return tryConversion({ ...request, oneOffs });

  const problemsWith = (test: (judgement: Judgement) => boolean) =>
    found.filter(test).map((one) => ({ ...one.problem, ...one }));
  const failures = problemsWith(stops);
  const doubts = problemsWith(({ level }) => level === 'doubt');
  const problems = problemsWith((one) => !stops(one) && one.level !== 'doubt' && one.level !== 'note');

  const { env: _, literalFiles: __, called: ___, ...shown } = conversion;
  const remarks = addDrainRemarks(conversion, drained);
  const works = failures.length === 0 && remarks.obstacles.length === 0;
  return { ...shown, ...remarks, failures, doubts, problems, works };
}

/** A lost service breaks the stack if another one calls it. Otherwise its author has asked for no restart. */
function addDrainRemarks({ stack, called, obstacles, losses, unchecked }: Conversion, drained: DrainResult) {
  const lost = drained.lost.map((name) => shortName(stack, name));
  const undecided = drained.undecided.map((name) => shortName(stack, name));
  const about = (names: readonly string[], message: Message) =>
    names.length > 0 ? [say('{0}: {1}', names.join(', '), [message])] : [];

  const staysDown = say(
    'After its node is drained, the restart policy allows no new task, and deploying again starts none.',
  );
  const isLate = say('After each node was drained once, its new task didn’t get to run in the simulation.');
  return {
    obstacles: [
      ...obstacles,
      ...about(
        lost.filter((name) => called.includes(name)),
        staysDown,
      ),
    ],
    losses: [
      ...losses,
      ...about(
        lost.filter((name) => !called.includes(name)),
        staysDown,
      ),
    ],
    unchecked: [...unchecked, ...about(undecided, isLate)],
  };
}

async function planConversion(
  { text, stack, output, folder, env, literalFiles }: Conversion,
  { disk, trial }: ConversionRequest,
  afterTrial: TrialRequest['afterTrial'],
): Promise<readonly Judgement[]> {
  // The last step deploys with `swarmscope deploy`.
  const evidence = { level: 'stated', source: 'argument', isVerbatim: true, isOwnDeployment: true } as const;
  const opened: OpenedStack = { name: stack, evidence, files: [output], variables: [] };
  const texts = new Map([...literalFiles, [output, text]]);
  const files = {
    disk,
    folder,
    read: async (path: string) => (texts.has(path) ? new TextEncoder().encode(texts.get(path)) : disk.read(path)),
    shownPath: (path: string) => relativePath(folder, path),
    variablesOf: () => env,
  };

  // The steps ask for the missing variables and files, so examples stand in for them.
  const { stacks, unread } = await analyse(
    { stacks: [opened], neighbours: [], folders: [] },
    { files, trial: { ...trial, afterTrial, assumesAll: true, readsDotEnv: false } },
  );
  return (stacks[0] && planOf(stacks[0])?.judgements) ?? judge([refusalProblem(unread[0]?.error ?? '')]);
}
