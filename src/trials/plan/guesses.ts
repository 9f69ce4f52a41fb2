// Finds trial failures that rest only on the simulation's guesses, so that the plan can retry without them.

import type { ContainerSpec } from '../../api';
import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import { isAtOrBelow } from '../../formats/paths';
import { verbatim } from '../../observation/swarm-problem';
import type { Cause } from '../../rules/cause';
import { missingProgram } from '../../rules/images/missing-program';
import { neededName } from '../../rules/names/name';
import { doubtOf } from '../../rules/on-copy';
import { earlierFailure } from '../../rules/unchecked/earlier-failure';
import { untriedHealthCheck } from '../../rules/unchecked/health-check';
import { unsimulatedProgram } from '../../rules/unchecked/program';
import { restsOnExample } from '../../rules/unchecked/stand-in';
import { imageContents } from '../../simulation/daemon/images/contents';
import { imageFacts } from '../../simulation/daemon/images/facts';
import type { Evidence, TrialService } from '../../stack/change/changed-service';
import { uncertainSettings } from '../../stack/change/fields';
import { shortName } from '../../stack/convert/namespace';
import { mayInstall } from '../../stack/images/added-programs';
import { baseName } from '../../stack/project/disk';
import { imageDefinitionOf } from '../complete/fitting/assumed-images';
import { unknownHost } from '../complete/fitting/neighbours';
import { coversPath } from '../complete/repository/executables';
import { findInventionBehind } from '../copy/blame/blame';
import { unlistedProgram, unseenFileBehind } from '../copy/blame/task';
import type { Guess } from '../copy/guess';
import { keyOfGuess } from '../copy/guess';
import type { TrialCluster } from '../copy/trial-cluster';
import type { ChangeContext } from './context';
import { inventionsOf } from './inventions/inventions';
import { findNodeBehind } from './inventions/node-name';
import { unknownRefuser } from './inventions/refused-peer';
import type { Failure } from './outcome';

type FailedService = Pick<TrialService, 'name' | 'image' | 'wanted'>;
type End = NonNullable<Failure['end']>;

/** Assumes that a failed health check passes, or that a program which has ended keeps running. */
function assumeSuccess(service: string, { reason }: Pick<End, 'reason'>, question: Message, cause?: Cause): Guess {
  const isUnhealthy = reason === 'unhealthy';
  const doubt = doubtOf(cause ?? (isUnhealthy ? untriedHealthCheck : unsimulatedProgram), [service], question);
  return { service, kind: isUnhealthy ? 'healthy' : 'runs', doubt };
}

/** Returns the guess that gets a service past its failure, unless the trial has made that guess already. */
export function findNewGuess(
  trial: TrialCluster,
  service: FailedService,
  end: End,
  context: ChangeContext,
  evidence: Evidence,
): Guess | undefined {
  const guess =
    guessFor(service, end, context, evidence) ??
    guessForPeer(trial, service.name, end) ??
    guessForNode(trial, service, end);
  return guess && context.guesses?.some((known) => keyOfGuess(known) === keyOfGuess(guess)) ? undefined : guess;
}

/** Returns the assumption that would avoid a failure, or undefined if the failure is certain. */
export function guessFor(
  service: FailedService,
  end: End,
  context: ChangeContext,
  evidence: Evidence,
): Guess | undefined {
  if (end.isProven) return undefined;
  if (end.isPast) return guessForRepair(service, end);
  return (
    guessForGap(service, end, context, evidence) ??
    guessForLack(service, end) ??
    guessForMode(service, end, context) ??
    guessForInvention(service, end, context) ??
    guessForDockerfile(service, end, context) ??
    guessForReplacedProgram(service, end, context) ??
    guessForImageFile(service, end, context)
  );
}

/** Handles a failure that only the swarm's history shows, and that the user may have repaired since. */
function guessForRepair({ name }: FailedService, { message }: End): Guess {
  const question = say(
    'Earlier tasks of {0} failed with the same settings. Swarmscope can’t see whether you have fixed that.',
    name,
  );
  const doubt = { ...doubtOf(earlierFailure, [name], question), evidence: [verbatim(message)] };
  return { service: name, kind: 'starts', isRepaired: true, doubt };
}

/** Handles a connection that an undescribed image refuses only because we don't know its ports. */
export function guessForPeer(trial: TrialCluster, service: string, end: End): Guess | undefined {
  const peer = end.isProven ? undefined : unknownRefuser(trial, service, end);
  if (!peer) return undefined;

  const doubt = say(
    'Swarmscope doesn’t know whether {0} can connect to {1}. The simulation refuses the connection, but doesn’t know the ports of that image.',
    service,
    peer,
  );
  return assumeSuccess(service, end, doubt);
}

const doubtName = (service: string, host: string): Message =>
  say('Swarmscope doesn’t know whether {0} can resolve {1}.', service, host);

/** Handles a task that calls a node by its name. A service with that name is meant rather than the node. */
function guessForNode(trial: TrialCluster, { name, wanted }: FailedService, end: End): Guess | undefined {
  const services = trial.all('service').map(({ Spec }) => Spec.Name);
  const nodes = trial.all('node').flatMap(({ Description }) => Description?.Hostname ?? []);
  const names = nodes.filter((node) => !services.some((service) => service === node || service.endsWith(`_${node}`)));
  const node = end.isProven ? undefined : findNodeBehind(wanted.TaskTemplate.ContainerSpec ?? {}, end, names);
  if (node === undefined) return undefined;

  return assumeSuccess(name, end, doubtName(name, node), neededName);
}

/** Handles a script or health check for which an imitation has said that it lacks something. */
function guessForLack({ name }: FailedService, { gap, reason, output }: End): Guess | undefined {
  if (gap === undefined || unknownHost.test(output)) return undefined;

  const doubt =
    reason === 'unhealthy'
      ? say(
          'Swarmscope doesn’t know whether the health check of {0} passes, because the simulation lacks "{1}".',
          name,
          gap,
        )
      : say('Swarmscope doesn’t know whether {0} keeps running, because the simulation lacks "{1}".', name, gap);
  return assumeSuccess(name, { reason }, doubt);
}

/** Captures the path of a program that the engine or a shell may not run. */
const deniedProgram = /(\/[^\s":]+)"?: permission denied$/i;

/** Handles a mounted program that isn't executable in the checkout, although a script of the repository makes it so. */
function guessForMode(
  { name, wanted }: FailedService,
  end: End,
  { madeExecutable = [] }: ChangeContext,
): Guess | undefined {
  const [, path = ''] = deniedProgram.exec(end.output) ?? [];
  const { Mounts = [] } = wanted.TaskTemplate.ContainerSpec ?? {};
  const mount = Mounts.findLast(({ Type, Target = '' }) => Type === 'bind' && isAtOrBelow(path, Target));
  const file = mount && `${mount.Source}${path.slice(mount.Target?.length)}`;
  if (!file || !madeExecutable.some((pattern) => coversPath(pattern, file))) return undefined;

  const doubt = say(
    'Swarmscope doesn’t know whether {0} can run {1}. The file isn’t executable here, but a script of the repository runs chmod on it.',
    name,
    path,
  );
  return assumeSuccess(name, end, doubt);
}

/** Handles a failure that may rest on a file which only the real build of a Dockerfile makes. */
function guessForDockerfile({ name, image }: FailedService, end: End, { images }: ChangeContext): Guess | undefined {
  const isUnhealthy = end.reason === 'unhealthy';
  const { definition } = imageFacts(image, images);
  const isOfFile = isUnhealthy ? !/connection refused/i.test(end.output) : /no such file|not exist/i.test(end.output);
  if (!definition?.parent || definition.unknown || !isOfFile || end.reason === 'engine-error') return undefined;

  const doubt = say(
    'Swarmscope doesn’t know whether {0} works. It fails in the simulation, which reads the Dockerfile of {1} and doesn’t run its steps.',
    name,
    image,
  );
  return assumeSuccess(name, end, doubt);
}

const wordSeparator = /[\s;&|()"'`]+/;

/** Handles a health check that calls one of the base's programs, although the Dockerfile may install another version. */
function guessForReplacedProgram({ name, image, wanted }: FailedService, end: End, context: ChangeContext) {
  const { definition, healthCheck } = imageFacts(image, context.images);
  const test = wanted.TaskTemplate.ContainerSpec?.Healthcheck?.Test ?? healthCheck?.value.Test ?? [];
  if (end.reason !== 'unhealthy' || !definition?.parent) return undefined;

  const { tools } = imageContents(definition.parent);
  const called = test.flatMap((part) => part.split(wordSeparator)).map(baseName);
  const program = called.find((word) => tools.has(word) && !shells.has(word) && mayInstall(definition, word));
  if (!program) return undefined;

  const doubt = say(
    'Swarmscope doesn’t know whether the health check of {0} passes. It fails with the {1} of the base image, but the Dockerfile may install another one.',
    name,
    program,
  );
  return assumeSuccess(name, end, doubt);
}

const shells: ReadonlySet<string> = new Set(['sh', 'bash', 'true', 'false', 'exit', 'echo', 'test']);

/** Handles a script that fails after it has touched one of its image's own files. */
function guessForImageFile(
  { name, image, wanted }: FailedService,
  end: End,
  { images }: ChangeContext,
): Guess | undefined {
  const container = wanted.TaskTemplate.ContainerSpec ?? {};
  const file = unseenFileBehind({ container, end, image: imageDefinitionOf(image, images) });
  if (file === undefined) return undefined;

  const doubt = say(
    'Swarmscope doesn’t know whether {0} keeps running. Its script uses {1}, and Swarmscope hasn’t seen that part of the image {2}.',
    name,
    file,
    image,
  );
  return { service: name, kind: 'runs', doubt: doubtOf(unsimulatedProgram, [name], doubt) };
}

/** Handles a failure that rests on a stand-in file, an example value, an assumed folder or our list of programs. */
function guessForInvention(
  { name, image, wanted }: FailedService,
  end: End,
  context: ChangeContext,
): Guess | undefined {
  const container = wanted.TaskTemplate.ContainerSpec ?? {};
  const task = { container, end, image: imageDefinitionOf(image, context.images) };
  const inventions = inventionsOf(name, container, context);
  const waives = uncertainSettings(wanted.TaskTemplate).find(({ error }) => error?.test(end.output))?.waives;
  // An image without a base system can't even run a health check that always passes.
  const kind = end.reason === 'unhealthy' && task.image?.base !== 'scratch' ? 'healthy' : 'runs';

  const invention = findInventionBehind({ kind: 'task', ...task }, inventions);
  if (invention) {
    const doubt = say(
      'Swarmscope doesn’t know whether {0} works with the real {1}. The plan used an example value instead, and the service fails with that example value.',
      name,
      [invention.what],
    );
    return { service: name, kind, waives, doubt: doubtOf(restsOnExample, [name], doubt) };
  }

  // The user's own description of an image is no invention of ours.
  const { programs } = imageFacts(image, context.images);
  const isDescribed =
    context.loaded?.config.services[shortName(context.stack ?? '', name)]?.extras?.['x-swarmscope'] !== undefined ||
    programs?.source.kind === 'description';
  const isListedTag = isDescribed || programs?.value.isComplete !== false;
  const program = unlistedProgram(task, inventions, isDescribed) ?? (isListedTag ? undefined : lackedProgram(end));
  if (!program) return undefined;

  const doubt = say(
    'Swarmscope doesn’t know whether {0} has the command {1}. The simulation of the image {2} lacks this command, but the real image may have it.',
    name,
    program,
    image,
  );
  return { service: name, kind, doubt: doubtOf(missingProgram, [name], doubt) };
}

/** Captures the program that a shell or the engine didn't find. A whole command line in quotes is no program. */
const notFound = /(?:exec: "([^\s"]+)": executable file not found|([^\s:"]+): (?:command )?not found$)/;

function lackedProgram({ output }: End): string | undefined {
  const [, executed, called] = notFound.exec(output) ?? [];
  return executed ?? called;
}

/** Handles a failure that rests on a gap of the simulation, or on the world outside the swarm. */
function guessForGap(
  { name, image, wanted }: FailedService,
  { reason, exitCode, output }: End,
  { cluster, loaded }: ChangeContext,
  evidence: Evidence,
): Guess | undefined {
  const container = wanted.TaskTemplate.ContainerSpec ?? {};
  const settings = uncertainSettings(wanted.TaskTemplate).filter((setting) => setting.error?.test(output));
  if (settings.length > 0) {
    const { waives } = settings[0]!;
    const guess = { service: name, kind: waives ? 'starts' : 'runs', waives } as const;
    if (settings.every(({ key }) => evidence.has(key))) return guess;
    const address = /dial tcp (\S+): connect: connection refused/.exec(output)?.[1];
    if (address === undefined) return undefined;
    const warning = say(
      'The tasks of {0} start only if a log server listens on {1}. No service listens there, so the plan assumes that a log server runs directly on the nodes.',
      name,
      address,
    );
    return { ...guess, warning };
  }
  const isUnhealthy = reason === 'unhealthy';
  if (!isUnhealthy && reason !== 'exit') return undefined;
  const host = unknownHost.exec(output)?.[1];
  if (host !== undefined) {
    const swarmNames = [
      ...Object.keys(loaded?.config.services ?? {}),
      ...(cluster?.services ?? []).map(({ Spec }) => Spec.Name),
    ];
    if (swarmNames.includes(host.replace(/^tasks\./, '').split('.')[0]!)) return undefined;
    const isAttachable = wanted.TaskTemplate.Networks?.some(({ Target }) =>
      cluster?.networks?.some(({ Name, Attachable }) => Attachable && Name === Target),
    );
    if (!isAttachable && !host.includes('.')) return undefined;
    const warning = isAttachable
      ? say(
          '{0} connects to the host {1}, but no service has that name. The plan assumes that it is a standalone container.',
          name,
          host,
        )
      : undefined;
    return { ...assumeSuccess(name, { reason }, doubtName(name, host), neededName), warning };
  }
  const file = missingFileIn(output);
  const isGap =
    needsRealMachine(output, container, cluster !== undefined) ||
    (isUnhealthy && isImitated(container, exitCode, output));
  if (!isGap) return undefined;
  const doubt = isUnhealthy
    ? say(
        'Swarmscope doesn’t know whether the health check of {0} passes. It doesn’t pass in the simulation, which only imitates {1} instead of running the real image.',
        name,
        image,
      )
    : file
      ? say(
          'Swarmscope doesn’t know whether {0} finds {1}. In the simulation, its process exits because that file is missing.',
          name,
          file,
        )
      : say(
          'Swarmscope doesn’t know whether {0} keeps running, because its process uses a feature that isn’t simulated.',
          name,
        );
  return assumeSuccess(name, { reason }, doubt);
}

/** Returns the path in a program's complaint about a missing file. */
const missingFileIn = (output: string): string | undefined =>
  /no such file|not found|not exist/i.test(output) ? output.match(/(?<![\w/.:-])\/[^\s"':,()]+/g)?.at(-1) : undefined;

/** True if an error refers to resources that only real machines have: kernel files, stored files or outside hosts. */
function needsRealMachine(error: string, container: ContainerSpec, hasData: boolean): boolean {
  const { Image = '', Command, Args, Mounts = [], Secrets, Configs } = container;
  if (/\/(proc|sys)\/|timed out|unreachable|no route to host/i.test(error)) return true;
  const file = missingFileIn(error);
  const stored = hasData ? Mounts.filter(({ Type, Source }) => Type !== 'tmpfs' && Source) : [];
  if (stored.some(({ Target }) => file?.startsWith(`${Target}/`))) return true;
  // An official image with its default command has no certificates other than the mounted ones.
  const targets = [...Mounts.map(({ Target }) => Target), ...(Configs ?? []).map(({ File }) => File?.Name)];
  const isStock =
    !Image.includes('/') && !Command && !Args && !targets.some((path) => path?.startsWith('/docker-entrypoint'));
  return Boolean(Secrets ?? Configs) && /\b(tls|ssl|x509|pem|certificate)/i.test(error) && !(file && isStock);
}

/** Commands that the simulation reproduces faithfully. The last three contact a server. */
const exactCommands = /^(true|false|exit|test|\[|cat|grep|ls|stat|echo|sleep|sh|bash|curl|wget|nc)$/;

/** True if a health check's result depends on an imitated program. */
function isImitated(container: ContainerSpec, exitCode: number | undefined, error: string): boolean {
  // A missing program is no gap of an imitation: `unlistedProgram` judges it.
  if (exitCode === 127 || exitCode === 126 || exitCode === -1 || /: not found$|executable file not found/.test(error))
    return false;
  const test = container.Healthcheck?.Test?.slice(1).join(' ');
  if (!test || /\/(proc|sys|dev\/tcp)\/|\.(pid|sock)\b/.test(test)) return true;
  const programs = test
    .replace(/^\S*sh -c |'[^']*'|"[^"]*"|\d?>&\d/g, '')
    .split(/[;|&]+/)
    .flatMap((command) => /[^\s/]+(?=\s|$)/.exec(command) ?? []);
  // A refused connection is a real failure, because an imitated server listens on the right port, unless TLS is
  // involved, which it lacks.
  if (!programs.every((program) => exactCommands.test(program)))
    return !/connection refused/i.test(error) || /tls|ssl/i.test(JSON.stringify(container));
  if (!programs.some((program) => /^(curl|wget|nc)$/.test(program))) return false;
  const { Command, Args, Configs, Mounts = [], Env = [] } = container;
  // An imitated server honours only some of its settings, so the real one may behave differently.
  return (
    Boolean(Command ?? Args ?? Configs) ||
    Mounts.length > 0 ||
    Env.some((variable) => /^[^=]*(_PORT|LISTEN|ADDR|BIND|TLS|SSL|HTTP|CONF)/i.test(variable))
  );
}
