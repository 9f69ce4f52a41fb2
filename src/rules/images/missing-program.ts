import type { ContainerSpec } from '../../api';
import { say } from '../../formats/message';
import type { Problem } from '../../problems/problem';
import type { ImageFacts } from '../../simulation/daemon/images/facts';
import { imageFacts } from '../../simulation/daemon/images/facts';
import { findDockerfile, isSurelyBuilt } from '../../simulation/daemon/images/records';
import type { ChangedService } from '../../stack/change/changed-service';
import type { Cause } from '../cause';
import type { ChangeFacts } from '../on-copy';
import { doubtOf, effectOf, unprovenServices } from '../on-copy';

export const missingProgram: Cause = {
  code: 'missing-program',
  level: 'doubt',
  provenBy: 'programs',
  page: {
    title: 'An image may lack an executable',
    what: 'A task calls an executable that the simulated image doesn’t have. The real image may have it.',
    details: [
      'The task may install the executable, or Swarmscope’s description of the image may be incomplete.',
      'It is a failure if a health check needs `curl` or `wget`, the base image lacks it, and no step of the Dockerfile can have installed it. For that, the stack file or a pipeline that pushes the image has to name the Dockerfile.',
    ],
    fix: 'Install the executable in the Dockerfile, or call one that the image has. If the real image has the executable, list it under `tools` in a description of the image, and pass that file to `--images`.',
  },
  onCopy: findMissingPrograms,
};

/** Hardly any other package brings these programs along. */
const namedWhenInstalled: ReadonlySet<string> = new Set(['bash', 'curl', 'nc', 'sh', 'wget']);
const shellWords: ReadonlySet<string> = new Set([
  '[',
  '[[',
  '!',
  ':',
  'case',
  'cd',
  'command',
  'eval',
  'exit',
  'export',
  'for',
  'if',
  'kill',
  'set',
  'type',
]);
const startOfCommand = /^(?:\w+=\S*\s+|exec\s+)*([^\s;&|<>]+)/;
const usualProgram = /^(?:(?:\/usr)?\/s?bin\/)?([\w.+-]+)$/;
const shell = /^(?:\S*\/)?(?:ba)?sh$/;
/** Matches a second way to pass, as in `curl … || wget …`. */
const alternative = /\|\|\s*(?!exit\b|false\b)\S/;

/** Returns the programs without which a health check can't pass. Those in the application's own folders are left out. */
function programsNeededBy([kind, ...words]: readonly string[]): string[] {
  const command = kind === 'CMD-SHELL' ? ['sh', '-c', ...words] : words;
  const [program = '', option, line = ''] = kind === 'NONE' ? [] : command;
  const hasScript = shell.test(program) && option === '-c' && !alternative.test(line);
  const called = hasScript ? startOfCommand.exec(line.trim())?.[1] : undefined;

  return [program, called ?? '']
    .flatMap((word) => usualProgram.exec(word)?.[1] ?? [])
    .filter((name) => !shellWords.has(name));
}

/** The catalogue records on purpose which images have these. */
const downloaders: ReadonlySet<string> = new Set(['curl', 'wget']);
/** Matches a script whose status may not be that of its first command. */
const goesOnAfterError = /[;\n]\s*\S|(?<!\|)\|(?!\|)|(?<![&>])&(?![&>])|\|\|\s*exit\s+0/;
const programFolder = /^\/(?:usr(?:\/local)?\/?)?$|\/s?bin\/?$/;
const installer = /\b(?:apk|apt|apt-get|yum|dnf)\b|\.sh\b/;

function surelyLacks({ definition }: ImageFacts, program: string): boolean {
  const dockerfile = findDockerfile(definition?.records);
  const base = definition?.parent && imageFacts(definition.parent).programs;
  if (!dockerfile?.addsNoDownloader || !isSurelyBuilt(dockerfile) || !downloaders.has(program)) return false;

  return base?.source.kind !== 'dockerfile' && base?.value.isComplete === true;
}

/** True if a service's own command or mounts may give its containers a program. */
function mayBringAtStart({ Command = [], Args = [], Mounts = [], Env = [] }: ContainerSpec, program: string): boolean {
  const command = [...Command, ...Args].join(' ');
  const changesPath = Env.some((pair) => pair.startsWith('PATH='));
  const mountsPrograms = Mounts.some(({ Target = '' }) => programFolder.test(Target));
  return command.includes(program) || installer.test(command) || changesPath || mountsPrograms;
}

function* findMissingPrograms(facts: ChangeFacts): Generator<Problem> {
  for (const service of unprovenServices(facts)) yield* checkHealthProgram(service, facts);
}

/** Yields a problem if the base of a Dockerfile lacks the program of the health check, and no step installs it. */
function* checkHealthProgram(
  { name, image, running, wanted }: ChangedService,
  { images, programsIn }: ChangeFacts,
): Generator<Problem> {
  const container = wanted.TaskTemplate.ContainerSpec ?? {};
  const built = imageFacts(image, images);
  const { programs, healthCheck } = built;
  if (programs?.source.kind !== 'dockerfile' || !programsIn) return;

  // A running task has passed its health check.
  const ownTest = container.Healthcheck?.Test ?? [];
  const isProven = running.some(
    ({ Spec: { ContainerSpec: old } }) =>
      old?.Image === container.Image && `${old?.Healthcheck?.Test ?? ''}` === `${ownTest}`,
  );
  if (isProven) return;

  const { listedIn, added, isComplete } = programs.value;
  const names = new Set([...programsIn(listedIn), ...added]);
  const given = [
    ...(container.Mounts ?? []).map(({ Target }) => Target),
    ...(container.Configs ?? []).map(({ File }) => File?.Name),
  ];
  const test = ownTest.length > 0 ? ownTest : (healthCheck?.value.Test ?? []);
  const missing = programsNeededBy(test).find(
    (program) =>
      !names.has(program) &&
      (isComplete || namedWhenInstalled.has(program)) &&
      !given.some((path) => path?.endsWith(`/${program}`)),
  );
  if (missing === undefined) return;

  if (surelyLacks(built, missing) && !mayBringAtStart(container, missing) && !goesOnAfterError.test(test.join(' '))) {
    const message = say(
      'The health check of {0} calls {1}, so no task becomes healthy. The base image {2} lacks it, and no step of {3} installs it.',
      name,
      missing,
      listedIn.name,
      programs.source.path,
    );
    const fix = say(
      'Install {0} in {1}, or let the health check use a program that the image has.',
      missing,
      programs.source.path,
    );
    const clause = 'a health check calls a missing program';
    yield { ...effectOf(missingProgram, [name], message, fix), level: 'failure', clause };
    return;
  }

  const message = say(
    'Swarmscope doesn’t know whether the health check of {0} finds {1}. The base image {2} lacks it, and no step of {3} installs it.',
    name,
    missing,
    listedIn.name,
    programs.source.path,
  );
  yield doubtOf(missingProgram, [name], message);
}
