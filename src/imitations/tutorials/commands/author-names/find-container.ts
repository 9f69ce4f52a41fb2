import type { Service } from '../../../../api';
import type { EngineClient } from '../../../../client/engine-client';
import { containerID, generatedNamePattern, isPlaceholder, shortID } from '../../pages/author-words';
import { connectsToService, serviceByImage, serviceBySecrets, serviceInPlaceholder } from '../meant-services';
import { areOfOneStack, newestFirst } from './find-service';
import type { Meaning, NameState, Use } from './name-state';

const ending = /\bdocker (?:container )?(?:kill|pause|restart|rm|stop) /;

/**
 * Returns the arguments of the `service logs` or `service ps` that the tutorial runs right after it stops the container
 * `word`. Commands that only list things may come in between.
 */
function lookAfter(page: string, word: string): readonly string[] {
  const lines = page.match(/\bdocker (?!(?:container |node |service )?ls\b|ps\b).*/g) ?? [];
  const [next = '', other] = new Set(
    lines.flatMap((line, at) =>
      ending.test(line) && line.includes(word) ? [lines.slice(at).find((one) => !ending.test(one)) ?? ''] : [],
    ),
  );
  return other === undefined && /^docker service (?:logs|ps) /.test(next) ? next.split(/\s+/).slice(3) : [];
}

/**
 * Resolves a container name that the author's engine generated. Succeeds only if exactly one unclaimed container here
 * has a generated name.
 */
async function findUnnamed(
  { isFree, page }: NameState,
  client: EngineClient,
  word: string,
): Promise<Meaning | undefined> {
  const all = await client.containers.list({ all: true });
  const names = all.map(({ Names }) => Names[0]!.slice(1));
  if (names.includes(word)) return { own: word };
  const free = names.filter((name) => generatedNamePattern.test(name) && !page.words.has(name) && isFree(name));
  return free.length === 1 ? { own: free[0]! } : undefined;
}

/**
 * Finds a container to replace a tutorial's container ID or placeholder. It prefers the service named in the tutorial's
 * output or the placeholder, then the one that the tutorial inspects next or inspected last. Next comes the newest
 * service that `command` doesn't connect to, unless its stack has several services or a standalone container is newer.
 * Without a service, the machine must run only one kind of container. Containers already used for other IDs come last.
 */
export async function findContainer(
  state: NameState,
  client: EngineClient,
  word: string,
  { argv, command, lines }: Use,
): Promise<Meaning | undefined> {
  const { isFree, meanings, page } = state;
  const row = page.rowOf(word);
  if (page.isMadeUp(word) && !isPlaceholder(word)) return findUnnamed(state, client, word);
  if (!containerID.test(word) && !isPlaceholder(word) && !(page.hasList && shortID.test(word))) return undefined;
  const all = await client.containers.list({ all: true });
  const known = [...all, ...(await client.images.list()), ...(await client.networks.list())];
  const isNamed = all.some(({ Names }) => Names.includes(`/${word}`));
  if (isNamed || known.some(({ Id }) => Id.replace('sha256:', '').startsWith(word))) return { own: word };
  if (all.some(({ Names }) => Names.includes(`/${row?.at(-1)}`))) return { own: row!.at(-1)! };
  const ended = all.find(({ State }) => State === 'exited');
  if (ended && isPlaceholder(word) && /^docker (?:container )?start /.test(argv.join(' ')))
    return { own: ended.Id.slice(0, 12) };
  const running = all.filter(({ State }) => State === 'running');
  const serviceOf = ({ Labels }: (typeof all)[number]) => Labels?.['com.docker.swarm.service.id'];
  const first = (some: typeof all) => some.map(({ Id }) => ({ own: Id.slice(0, 12) })).find(({ own }) => isFree(own));
  const manager = await state.managerFor(client);
  const services = await manager.services.list().catch(() => []);
  const listed =
    services.find(({ Spec }) => row?.some((one) => one.startsWith(`${Spec.Name}.`))) ??
    serviceInPlaceholder(word, services) ??
    serviceByImage(command, services);
  const askers = services.filter((one) => !connectsToService(one, command));
  const looked = state.listedService;
  const seen = askers.filter(
    ({ Spec }) => looked !== undefined && (Spec.Name === looked || Spec.Name.endsWith(`_${looked}`)),
  );
  const next = lookAfter(page.text, word).map((one) => meanings.get(one)?.own ?? one);
  const watched = askers.filter(
    ({ ID, Spec }) => next.includes(Spec.Name) && running.some((one) => serviceOf(one) === ID),
  );
  const tasks = await manager.tasks.list().catch(() => []);
  // Two IDs refer to different containers, unless one is a prefix of the other.
  const others = [...meanings].filter(
    ([one]) => containerID.test(one) && !one.startsWith(word) && !word.startsWith(one),
  );
  const isTaken = (id = '') => !isPlaceholder(word) && others.some(([, { own }]) => id.startsWith(own));
  const tasksIn = (wanted: string, { ID }: Service) =>
    tasks.filter(({ ServiceID, Status }) => ServiceID === ID && Status.State === wanted);
  const spare = (one: Service) =>
    tasksIn('running', one).find(({ Status }) => !isTaken(Status.ContainerStatus?.ContainerID));
  const isLeft = (one: Service) => spare(one) !== undefined || tasksIn('running', one).length === 0;
  const choices = [
    watched,
    seen.filter(isLeft),
    askers.filter((one) => (seen[0] ? spare(one) : isLeft(one))),
    seen,
    askers,
  ];
  const likely = listed ? [listed] : newestFirst(choices.find((some) => some.length > 0) ?? services);
  const reader =
    likely[0] && areOfOneStack(likely[0], likely[1]) && serviceBySecrets([...command, lines].join(' '), likely);
  // Skip the service with the secret if another ID already maps to it: a second ID may mean a container without the
  // secret.
  const isReader =
    reader && !tasksIn('running', reader).some(({ Status }) => isTaken(Status.ContainerStatus?.ContainerID));
  const [newest, before] = isReader ? [reader] : likely;
  if (!newest) return new Set(running.map((one) => serviceOf(one) ?? one.Id)).size === 1 ? first(running) : undefined;
  const newer = running.filter((one) => !serviceOf(one) && one.Created * 1_000 > Date.parse(newest.CreatedAt));
  if (newer.length > 0 && !listed) return newer.length === 1 && (row || isPlaceholder(word)) ? first(newer) : undefined;
  if (areOfOneStack(newest, before)) return running.length === 1 ? first(running) : undefined;
  const slot = `/${row?.at(-1)?.replace(/\w+$/, '')}`;
  const hasSlot = ({ Names }: (typeof all)[number]) => Number(Names[0]!.startsWith(slot));
  const wasShown = ({ Id }: (typeof all)[number]) => Number(state.listedContainers.includes(Id));
  const here = running
    .filter((one) => serviceOf(one) === newest.ID)
    .sort((a, b) => hasSlot(b) - hasSlot(a) || wasShown(b) - wasShown(a));
  if (here.length > 0 && !(here.every(({ Id }) => isTaken(Id)) && spare(newest))) return first(here);
  const working = spare(newest) ?? tasksIn('running', newest)[0];
  const isLook = isPlaceholder(word) && /^docker (?:container )?(?:inspect|logs) /.test(argv.join(' '));
  const task = working ?? (isLook ? newestFirst(tasksIn('failed', newest))[0] : undefined);
  // A bare `<id>` probably comes from `service ps`, which shows task IDs, not container IDs.
  if (task && !working && /^docker inspect \W*id\W*$/i.test(argv.join(' '))) return { own: task.ID };
  const own = task?.Status.ContainerStatus?.ContainerID?.slice(0, 12);
  return own ? { own, machine: (await manager.nodes.inspect(task!.NodeID!)).Description.Hostname } : undefined;
}
