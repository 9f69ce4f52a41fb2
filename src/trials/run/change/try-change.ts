// The one trial behind a plan, a forecast and a power loss: it makes a change in a copy, and reports what happened.

import type { Service } from '../../../api';
import { isRunning } from '../../../observation/observation';
import { provenSettings } from '../../../stack/change/changed-service';
import { shortName } from '../../../stack/convert/namespace';
import { RolloutRecorder } from '../../copy/rollout';
import type { TrialCluster } from '../../copy/trial-cluster';
import { waitingTasks } from '../../copy/waiting-tasks';
import type { ObjectChange } from '../../plan/changes';
import { changesBetween, objectsOf } from '../../plan/changes';
import type { ChangeContext } from '../../plan/context';
import { inventionsOf } from '../../plan/inventions/inventions';
import { watchNames } from '../../plan/names';
import { outcomeOf } from '../../plan/outcome';
import { summarizeRollouts } from '../../plan/rollouts';
import type { MadeChange } from '../../plan/services';
import { watchGroups } from '../../plan/watch-groups';
import { runToEnd } from './end';
import { addPrecedents } from './precedents';
import type { Course, TriedChange } from './result';
import { resultOf } from './result';
import { Retries } from './retries';
import { baselineOf, nodesAfterChange, servicesByName, servicesOutsideCopy, touchedServices } from './touched';

/** A part of a change that gets a result of its own, such as one of several stacks. */
export interface ChangePart {
  /**
   * The services that the part can reach. A deployment answers for all of them. Any other change answers for the
   * services that it turns out to touch, and has only one part.
   */
  readonly services: ReadonlySet<string>;
  /** The part's own facts, in place of the common ones. */
  readonly context?: ChangeContext;
  /** True if nobody reads the part's result, so that its connections go to the parts at their other ends. */
  readonly isBackground?: boolean;
  make(): Promise<MadeChange>;
}

/** Makes the parts of a change in their order, runs the copy to the trial's end, and returns a result for each part. */
export async function tryChange(
  trial: TrialCluster,
  context: ChangeContext,
  parts: readonly ChangePart[],
): Promise<TriedChange[]> {
  const { cluster, signal } = context;
  const isDeployment = parts.some((part) => part.context?.stack !== undefined);
  const reachable = new Set(parts.flatMap(({ services }) => [...services]));

  const old = baselineOf(trial);
  const findLostNames = watchNames(trial, reachable);
  const objectsAfter = await watchObjects(trial, parts);
  const listed = parts.filter(({ isBackground }) => !isBackground);
  const inScope = new Set(listed.flatMap(({ services }) => [...services]));
  const scope = ({ Spec }: Service) => inScope.has(Spec.Name);
  const contextOf = (service: string) => parts.find(({ services }) => services.has(service))?.context;
  const inventionsIn = (service: string) => {
    const own = contextOf(service);
    return own ? inventionsOf(service, {}, own) : [];
  };
  const hintsOf = (service: string) => {
    const { loaded, stack = '' } = contextOf(service) ?? {};
    return {
      expose: loaded?.config.services[shortName(stack, service)]?.expose,
      hasUnreadVariables: inventionsIn(service).some(({ kind }) => kind === 'variables'),
    };
  };
  const examplesOf = (service: string) => inventionsIn(service).filter((invention) => invention.kind === 'value');
  const connectionsAfter = context.skipsConnections
    ? undefined
    : await watchGroups(trial, { cluster: context.snapshot ?? cluster, scope, examplesOf, hintsOf });
  const recorder = new RolloutRecorder(trial);
  recorder.begin();

  const done: { readonly part: ChangePart; readonly made: MadeChange }[] = [];
  for (const part of parts) {
    objectsAfter.attributeTo(part);
    const made = await part.make();
    for (const name of made.sent?.keys() ?? part.services)
      addPrecedents(trial, part.context ?? context, name, made.sent?.get(name));
    done.push({ part, made });
    await trial.yieldToHost();
  }
  objectsAfter.attributeTo(undefined);
  if (trial.poweredOff.size > old.poweredOff.size) recorder.recount();
  const written = servicesByName(trial);

  // Wait only for these services, because others may be permanently broken.
  const judged = isDeployment ? reachable : await touchedServices(trial, old);
  // An update can't be made a second time, and a single stack gains nothing, so those need a whole new trial.
  const newStacks = cluster || trial.isExact || parts.length === 1 ? [] : done;
  const retries = new Retries(
    trial,
    recorder,
    newStacks.map(({ part, made }) => ({ context: part.context ?? context, sent: made.sent })),
  );
  const { settledAt, undecided } = await runToEnd(trial, recorder, judged, context, (names) => retries.retry(names));

  const open = new Set([...undecided.spinning, ...undecided.waiting, ...undecided.unsettled]);
  const decided = new Set([...judged].filter((name) => !open.has(name)));
  const isJudged = (name: string) => decided.has(name);
  const pending = await waitingTasks(trial, isJudged);
  const rollouts = summarizeRollouts(trial, retries, decided, cluster?.services);
  const rolledBack = new Set(done.flatMap(({ made }) => made.rolledBack ?? []));
  const course: Course = {
    ...(await outcomeOf(trial, isJudged, rollouts, pending, rolledBack)),
    trial,
    old,
    written,
    undecided,
    pending,
    rollouts,
    settledAt: isDeployment && parts.length === 1 && settledAt !== undefined ? settledAt - recorder.began : undefined,
    nodes: isDeployment ? undefined : await nodesAfterChange(trial, cluster?.nodes ?? []),
    outside: cluster && !trial.isExact ? servicesOutsideCopy(old, cluster) : [],
    lostNames: await findLostNames(),
    runningTasks: Map.groupBy(cluster?.tasks?.filter(isRunning) ?? [], ({ ServiceID }) => ServiceID),
    evidence: provenSettings(cluster),
  };
  const objects = await objectsAfter.changes();

  // The connections come last, because trying them advances the clock.
  const isCutShort = ({ refusal }: MadeChange) => isDeployment && refusal !== undefined;
  const isOver = signal?.aborted || done.every(({ made }) => isCutShort(made));
  const connections = isOver ? [] : await connectionsAfter?.(listed.map(({ services }) => services));

  return done.map(({ part, made }) =>
    resultOf(course, retries.addGuessesTo(part.context ?? context), {
      ...made,
      reachable: part.services,
      judged: isDeployment ? part.services : judged,
      objects: objects.get(part) ?? [],
      connections: isCutShort(made) ? undefined : connections?.[listed.indexOf(part)],
    }),
  );
}

/** Notes which part owns each object or writes it first, so that one comparison of all objects serves every part. */
async function watchObjects(trial: TrialCluster, parts: readonly ChangePart[]) {
  const old = await objectsOf(trial.client);
  const writers = new Map<string, ChangePart>();
  for (const part of parts) for (const name of part.services) writers.set(`service ${name}`, part);
  let writer: ChangePart | undefined;

  for (const kind of ['network', 'secret', 'config', 'service'] as const)
    trial.observe([kind], (changes) => {
      for (const change of changes) {
        const key = change.kind === kind && `${kind} ${change.object.Spec.Name}`;
        if (writer && key && !writers.has(key)) writers.set(key, writer);
      }
    });

  return {
    attributeTo(part: ChangePart | undefined): void {
      writer = part;
    },
    async changes(): Promise<ReadonlyMap<ChangePart | undefined, ObjectChange[]>> {
      const changes = changesBetween(old, await objectsOf(trial.client));
      return Map.groupBy(changes, ({ kind, name }) => writers.get(`${kind} ${name}`));
    },
  };
}
