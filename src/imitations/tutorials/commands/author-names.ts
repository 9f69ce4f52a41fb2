import type { Node, Service } from '../../../api';
import type { EngineClient } from '../../../client/engine-client';
import type { Process, Program } from '../../../simulation/unix';
import type { Run } from '../../../simulation/unix/run-command';
import { derive, finish } from '../../../simulation/unix/run-command';
import { stackLabel } from '../../../stack/convert/namespace';
import { waitFor } from '../../../terminal/shell/wait-for';
import { sayGuess } from '../notes';
import {
  containerID,
  fewOfID,
  isPlaceholder,
  madeUp,
  ofHelp,
  ofTask,
  shortID,
  startOfID,
  swarmID,
} from '../pages/author-words';
import { wholeJoin } from '../pages/page-joins';
import { isTyped, wordsOf } from '../pages/placeholders';
import { typedVariable } from '../pages/typed-lines';
import { withLastMade } from './last-made';
import { isAskedFor, namedBy, ofImageIn, ofSecretsIn } from './meant-services';
import { onLeavers } from './page-leaves';
import { isRemoval } from './removals';

const commands = {
  service: /^docker service (?:inspect|logs|ps|remove|rm|rollback|scale|update) /,
  node: /^docker node (?:demote|inspect|promote|ps|remove|rm|update) /,
  container:
    /^docker (?:container )?(?:attach|commit|cp|diff|exec|export|inspect|kill|logs|pause|port|rename|restart|rm|start|stats|stop|top|unpause|update|wait) /,
  network: /^docker network (?:inspect|remove|rm) /,
  stack: /^docker stack (?:ps|remove|rm|services) /,
  secret: /^docker secret (?:inspect|remove|rm) /,
  config: /^docker config (?:inspect|remove|rm) /,
  volume: /^docker volume (?:inspect|remove|rm) /,
};
type Kind = keyof typeof commands;
const kinds = Object.keys(commands) as Kind[];

/** Matches the flags of those commands that don't consume the next argument. */
const plainFlag =
  /^(?:-[dfiqt]+|--(?:detach|details|follow|force|init|interactive|all|no-[a-z-]+|pause|pretty|privileged|quiet|raw|read-only|rollback|timestamps|tty|verbose|with-registry-auth)|-.*=.*)$/s;
/** The words for each kind of object, in the languages that most tutorials are written in. */
const kindWords: readonly (readonly [Kind | 'task', string])[] = [
  ['container', 'cont[aeê][in]|容器|コンテナ|컨테이너|контейнер'],
  ['task', 'task|r[eé]plica|tarea|tarefa|tâche|任[务務]|タスク|태스크|задач'],
  ['service', 'servi[cçs]|dienst|服[务務]|サービス|서비스|сервис'],
  ['node', 'nod[eo]|n(?:oe|œ)ud|[节節][点點]|ノード|노드|нод|уз[ел]'],
  ['secret', 'secret'],
  ['config', 'config'],
];
/** Words in a placeholder that describe a task's state, and the states that they stand for. */
const stateWords = [
  [/pending|stuck|unscheduled/i, ['pending']],
  [/reject/i, ['rejected']],
  [/fail|crash|error/i, ['failed', 'rejected']],
  [/complete|finished/i, ['complete']],
  [/shut.?down|stopped|exited|(?<![a-z])old/i, ['shutdown', 'failed', 'complete']],
] as const;
const anyID = /^(?=.*\d)(?:[0-9a-z]{12}|[0-9a-z]{25}|[0-9a-f]{64})$/;

/** Returns an `[id, name]` row for each ID that the tutorial shows as the output of a command with `--name`. */
const createdIn = (page: string): string[][] =>
  [
    ...page.replace(/\\\n/g, ' ').matchAll(/\s--name[ =]+([\w.-]+).*\n\s{0,200}([0-9a-z]{25}|[0-9a-f]{64})[ \t]*$/gm),
  ].map(([, name, id]) => [id!, name!]);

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

const newestFirst = <Made extends Pick<Service, 'CreatedAt'>>(all: readonly Made[]): readonly Made[] =>
  [...all].sort((a, b) => Date.parse(b.CreatedAt) - Date.parse(a.CreatedAt));

function areOfOneStack(one: Service, other: Service | undefined): boolean {
  const stack = one.Spec.Labels?.[stackLabel];
  return stack !== undefined && stack === other?.Spec.Labels?.[stackLabel];
}

/** Returns true if the command line creates the service with this name, which the engine may have generated. */
function isMadeBy(line: string, name: string): boolean {
  const given = / --name[ =](\S+)/.exec(line)?.[1];
  return line.startsWith('docker service create ') && (given ? given === name : madeUp.test(name));
}

/**
 * Returns true if a command must mean a different node than before: the earlier node is gone, or already has another
 * value for the label being added.
 */
async function meansAnother(id: string, argv: readonly string[], client: EngineClient): Promise<boolean> {
  const all = await client.nodes.list().catch(() => []);
  const before = all.find(({ ID }) => ID === id);
  if (!before) return all.length > 0;
  return hasOtherLabel(before, argv);
}

/** Returns true if the node already has a different value for a label that the command adds. */
function hasOtherLabel({ Spec }: Node, argv: readonly string[]): boolean {
  const [, key = '', value] = / --label-add[ =]([^=\s]+)=(\S*)/.exec(argv.join(' ')) ?? [];
  return Object.hasOwn(Spec.Labels ?? {}, key) && Spec.Labels![key] !== value;
}

/** Returns the nodes that `docker node <verb>` could apply to. */
function nodesFor(verb: string, all: readonly Node[]): readonly Node[] {
  if (/^(?:remove|rm)$/.test(verb)) return all.filter(({ Status }) => Status.State === 'down');
  if (verb === 'promote') return all.filter(({ Spec }) => Spec.Role === 'worker');
  return verb === 'demote' ? all.filter(({ ManagerStatus: state }) => state && !state.Leader) : all;
}

/**
 * The docker command in which a name or ID appears. `command` is the command to run in the container, `lines` is the
 * input typed into it, and `taken` holds the replacements of earlier arguments.
 */
interface Use {
  readonly verb: string;
  readonly argv: readonly string[];
  readonly command: readonly string[];
  readonly lines?: string | undefined;
  readonly taken?: readonly string[];
}

/** The name or ID to use in this swarm, and the machine that has the object, if that isn't the shell's machine. */
interface Meaning {
  readonly own: string;
  readonly machine?: string | undefined;
  readonly kind?: Kind | 'task';
}

/**
 * Wraps docker commands so that the IDs and generated names from the author's swarm refer to this swarm's services,
 * nodes and containers. An ID or name keeps its first replacement. `typed` returns the tutorial's commands without
 * their output.
 */
export function withOwnNames(page: string, typed: () => string, engine: (host: string | undefined) => EngineClient) {
  const words = new Set(page.split(/[^\w-]+/));
  /**
   * Returns true if the engine generated this name. A stack's services (`stack_service`) have names of the same shape.
   */
  const isMadeUp = (word: string): boolean => madeUp.test(word) && !words.has(word.split('_')[0]!);
  const isGiven = (word: string): boolean => new RegExp(`name[ =:]+["']?${word}\\b`).test(page);
  const hasList = /docker (?:container )?(?:ls|ps|run (?!.*--name).*(?<= )-[iqt]*d)/.test(page);
  /**
   * Returns true if the word only appears in commands for existing objects of this kind. A real name would also appear
   * where its object is created or used.
   */
  const isOnlyAsked = (word: string, kind: Kind): boolean =>
    page
      .split('\n')
      .filter((line) => line.split(/[^\w-]+/).includes(word))
      .every((line) => commands[kind].test(line.replace(/^.*?(?=docker )/, '')));
  const rows = page
    .split('\n')
    .map((line) => line.trim().split(/\s+/))
    .filter(([id]) => anyID.test(id!))
    .concat(createdIn(page));
  /**
   * Returns the columns after an ID in the tutorial's output, or an empty array if the ID stands alone. Three
   * characters of the ID are enough.
   */
  const rowOf = (word: string): readonly string[] | undefined => {
    const found = rows.filter(([id]) => word.length > 2 && (id!.startsWith(word) || word.startsWith(id!)));
    return (found.find((row) => row.length > 1) ?? found[0])?.slice(1).filter((one) => !/^(?:\*|\\_)$/.test(one));
  };
  const meanings = new Map<string, Meaning>();
  /** The service whose tasks or containers the tutorial has listed since it last created a service. */
  let looked: string | undefined;
  /** The previous docker command line. */
  let previous = '';
  /** The IDs of the containers that were running at the tutorial's last `docker ps`. */
  let shown: readonly string[] = [];
  const isFree = (name: string): boolean => ![...meanings].some(([word, { own }]) => own === name && word !== own);

  /**
   * Finds the service that the tutorial's output lists for this ID, or else the only service with a generated name. An
   * ID may also mean the only service or the one just created, and a placeholder means the newest.
   */
  async function service(client: EngineClient, word: string, use?: Use): Promise<Meaning | undefined> {
    const isName = isMadeUp(word);
    const row = rowOf(word);
    const isID = row !== undefined || swarmID.test(word) || isPlaceholder(word);
    // Any other short word may be an ID prefix, used for a service that was created without a name.
    if (!isName && !isID && !/^[0-9a-z]{2,12}$/i.test(word)) return undefined;
    const all = await client.services.list();
    const known = [...all, ...(await client.tasks.list())];
    if (all.some(({ Spec }) => Spec.Name === word) || known.some(({ ID }) => ID.startsWith(word))) return { own: word };
    if (all.some(({ Spec }) => Spec.Name === row?.[0])) return { own: row![0]! };
    const [newest, before] = newestFirst(all.filter(({ Spec }) => !use?.taken?.includes(Spec.Name)));
    const named = namedBy(word, all) ?? (isID ? ofImageIn(use?.argv ?? [], all) : undefined);
    if (named) return { own: named.Spec.Name };
    if (isPlaceholder(word) && newest && !areOfOneStack(newest, before)) return { own: newest.Spec.Name };
    const nameless = all.filter(
      ({ Spec: { Name, Labels } }) => madeUp.test(Name) && !words.has(Name) && !Labels?.[stackLabel],
    );
    const meant = (nameless.length > 0 || !isID ? nameless : all).map(({ Spec }) => Spec.Name);
    // Learners sometimes type the image's name, which fails on a real swarm too.
    const isImage = all.some(({ Spec }) => Spec.TaskTemplate.ContainerSpec?.Image?.includes(word));
    // Some IDs look like names, because all their digits are at the end.
    const mayBeID = /^[a-z]+\d+$/.test(word) && word.length === 12 && isOnlyAsked(word, 'service');
    if (!isName && !isID && (isImage || (all.length > 1 && !mayBeID))) return undefined;
    const free = meant.length === 1 ? meant : meant.filter(isFree);
    if (free.length === 1) return { own: free[0]! };
    const own = swarmID.test(word) && !row?.length ? newest?.Spec.Name : undefined;
    return own && isFree(own) && isMadeBy(previous, own) ? { own } : undefined;
  }

  /**
   * Finds the node that the tutorial's output lists for this ID. Falls back to a node that is down, then to a node
   * other than the shell's with the role that the command changes, then to the only node.
   */
  async function node(client: EngineClient, word: string, { verb, argv, taken }: Use): Promise<Meaning | undefined> {
    const row = rowOf(word);
    const isOpen = isPlaceholder(word);
    const isShort = !row && fewOfID.test(word) && isOnlyAsked(word, 'node');
    if (!row && !swarmID.test(word) && !startOfID.test(word) && !isOpen && !isShort) return undefined;
    const all = await client.nodes.list();
    if (all.some(({ ID, Description }) => ID.startsWith(word) || Description.Hostname === word)) return { own: word };
    if (isShort) {
      const [only, second] = nodesFor(verb, all);
      return only && !second && isFree(only.ID) ? { own: only.ID } : undefined;
    }
    const { NodeID } = (await client.system.info()).Swarm;
    const own = all.find(({ ID }) => ID === NodeID);
    const rest = all
      .filter((one) => one !== own && !taken?.includes(one.ID) && !hasOtherLabel(one, argv))
      .sort((a, b) => Number(a.Status.State === 'down') - Number(b.Status.State === 'down'));
    const free = rest.filter(({ ID }) => isFree(ID));
    // A machine that has rejoined the swarm is listed twice.
    const listed = all.filter(({ Description }) => Description.Hostname === row?.[0]);
    // Tutorials only drain and promote nodes that are up.
    const mayBeDown = verb !== 'promote' && !(verb === 'update' && isOpen);
    const ofManager = /manager|master|leader/i.test(word);
    // After `--force-new-cluster`, the other managers keep their role but have no manager status.
    const hasRole = ({ Spec, ManagerStatus }: Node) =>
      verb === 'demote' ? Spec.Role === 'manager' : ofManager ? Boolean(ManagerStatus) : Spec.Role === 'worker';
    const isLabel = argv.some((one) => one.startsWith('--label-add'));
    const mayBeManager = isOpen && !/worker/i.test(word);
    const isOwn = /^(?:inspect|ps|update)$/.test(verb)
      ? all.length === 1 || ofManager
      : all.length === 1 && mayBeManager && /^(?:remove|rm)$/.test(verb);
    const isReady = ({ Status }: Node) => Status.State === 'ready';
    const hasOnlyManagers = all.every(({ Spec }) => Spec.Role === 'manager');
    const found =
      listed.find(({ Status }) => Status.State === row?.[1]?.toLowerCase()) ??
      listed[0] ??
      all.find(({ ManagerStatus }) => ManagerStatus?.Leader && /leader/i.test(word)) ??
      (isOpen ? rest : free).find(({ Status }) => Status.State === 'down' && mayBeDown) ??
      free.find(hasRole) ??
      // A tutorial that labels nodes labels each of them, including the shell's own.
      (isOwn || (isLabel && (rest.length === 0 || (/\d\W?$/.test(word) && isFree(own!.ID)))) ? own : undefined) ??
      // Several placeholders may refer to the same node.
      (isOpen
        ? (rest.find(hasRole) ?? (all.length === 2 || /^(?:inspect|ps)$/.test(verb) ? rest[0] : undefined))
        : undefined) ??
      (verb === 'update' && mayBeManager && hasOnlyManagers ? free.find(isReady) : undefined);
    return found && { own: found.ID };
  }

  /** Returns a client connected to a manager, because workers can't list services. */
  async function managerFor(client: EngineClient): Promise<EngineClient> {
    const { ControlAvailable, RemoteManagers } = (await client.system.info()).Swarm;
    const address = RemoteManagers?.[0]?.Addr.replace(/:\d+$/, '');
    return ControlAvailable || !address ? client : engine(`tcp://${address}:2375`);
  }

  /**
   * Resolves a container name that the author's engine generated to the only container here that has a generated name
   * and isn't used for another word.
   */
  async function unnamed(client: EngineClient, word: string): Promise<Meaning | undefined> {
    const all = await client.containers.list({ all: true });
    const names = all.map(({ Names }) => Names[0]!.slice(1));
    if (names.includes(word)) return { own: word };
    const free = names.filter((name) => madeUp.test(name) && !words.has(name) && isFree(name));
    return free.length === 1 ? { own: free[0]! } : undefined;
  }

  /**
   * Finds the container for an ID or placeholder. Picks one of the service that the tutorial's output or the
   * placeholder names; else of the service that the tutorial inspects next or inspected last; else of the newest
   * service that `command` doesn't connect to, unless its stack has several or a standalone container is newer; else of
   * a machine that runs only one kind. Containers already used for other IDs come last.
   */
  async function container(
    client: EngineClient,
    word: string,
    { argv, command, lines }: Use,
  ): Promise<Meaning | undefined> {
    const row = rowOf(word);
    if (isMadeUp(word) && !isPlaceholder(word)) return unnamed(client, word);
    if (!containerID.test(word) && !isPlaceholder(word) && !(hasList && shortID.test(word))) return undefined;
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
    const manager = await managerFor(client);
    const services = await manager.services.list().catch(() => []);
    const listed =
      services.find(({ Spec }) => row?.some((one) => one.startsWith(`${Spec.Name}.`))) ??
      namedBy(word, services) ??
      ofImageIn(command, services);
    const askers = services.filter((one) => !isAskedFor(one, command));
    const seen = askers.filter(
      ({ Spec }) => looked !== undefined && (Spec.Name === looked || Spec.Name.endsWith(`_${looked}`)),
    );
    const next = lookAfter(page, word).map((one) => meanings.get(one)?.own ?? one);
    const watched = askers.filter(
      ({ ID, Spec }) => next.includes(Spec.Name) && running.some((one) => serviceOf(one) === ID),
    );
    const tasks = await manager.tasks.list().catch(() => []);
    // Two IDs refer to different containers, unless one is a prefix of the other.
    const others = [...meanings].filter(
      ([one]) => containerID.test(one) && !one.startsWith(word) && !word.startsWith(one),
    );
    const isTaken = (id = '') => !isPlaceholder(word) && others.some(([, { own }]) => id.startsWith(own));
    const tasksIn = (state: string, { ID }: Service) =>
      tasks.filter(({ ServiceID, Status }) => ServiceID === ID && Status.State === state);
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
      likely[0] && areOfOneStack(likely[0], likely[1]) && ofSecretsIn([...command, lines].join(' '), likely);
    // If another ID already refers to a container of that service, this ID may mean a container that lacks the secret.
    const isReader =
      reader && !tasksIn('running', reader).some(({ Status }) => isTaken(Status.ContainerStatus?.ContainerID));
    const [newest, before] = isReader ? [reader] : likely;
    if (!newest) return new Set(running.map((one) => serviceOf(one) ?? one.Id)).size === 1 ? first(running) : undefined;
    const newer = running.filter((one) => !serviceOf(one) && one.Created * 1_000 > Date.parse(newest.CreatedAt));
    if (newer.length > 0 && !listed)
      return newer.length === 1 && (row || isPlaceholder(word)) ? first(newer) : undefined;
    if (areOfOneStack(newest, before)) return running.length === 1 ? first(running) : undefined;
    const slot = `/${row?.at(-1)?.replace(/\w+$/, '')}`;
    const hasSlot = ({ Names }: (typeof all)[number]) => Number(Names[0]!.startsWith(slot));
    const wasShown = ({ Id }: (typeof all)[number]) => Number(shown.includes(Id));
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

  /**
   * Finds the running task with the service and slot that the tutorial's output lists for this ID. For a placeholder,
   * finds the newest task in the state that it names, or else a task of the newest service.
   */
  async function task(client: EngineClient, word: string): Promise<Meaning | undefined> {
    const states = isPlaceholder(word) ? stateWords.find(([words]) => words.test(word))?.[1] : undefined;
    if (states) {
      const named = namedBy(word, await client.services.list());
      const tasks = newestFirst(await client.tasks.list()).filter((one) => !named || one.ServiceID === named.ID);
      const [found] = states.flatMap((state) => tasks.filter(({ Status }) => Status.State === state));
      return found && { own: found.ID };
    }
    const [, name, slot] = /^(.+)\.(\w+)$/.exec(rowOf(word)?.[0] ?? '') ?? [];
    const meant =
      name ??
      (isPlaceholder(word) || !rowOf(word)
        ? (await service(client, isPlaceholder(word) ? word : '<service>'))?.own
        : undefined);
    if (meant === undefined) return undefined;
    const { ID } = await client.services.inspect(meant);
    const all = await client.tasks.list();
    if (all.some((one) => one.ID.startsWith(word))) return { own: word };
    const own = all.filter(({ ServiceID }) => ServiceID === ID);
    const running = own.filter(({ Status }) => Status.State === 'running');
    const other = isPlaceholder(word) && !/running/i.test(word) ? newestFirst(own)[0] : undefined;
    const unused = isPlaceholder(word) ? undefined : running.find(({ ID }) => isFree(ID));
    const found = running.find(({ Slot }) => Slot === Number(slot)) ?? unused ?? running[0] ?? other;
    return found && { own: found.ID };
  }

  /** Resolves a placeholder to the stack with that name, or else to the stack of the newest service. */
  async function stack(client: EngineClient, word: string): Promise<Meaning | undefined> {
    const all = isPlaceholder(word) ? newestFirst(await client.services.list()) : [];
    const names = all.flatMap(({ Spec }) => Spec.Labels?.[stackLabel] ?? []);
    const own = names.find((name) => name === word || name === wordsOf(word).join('-')) ?? names[0];
    return own === undefined ? undefined : { own };
  }

  /** Resolves an ID to the name next to it in the tutorial's output. */
  async function byName(_: EngineClient, word: string): Promise<Meaning | undefined> {
    const own = rowOf(word)?.[0];
    return own === undefined ? undefined : { own };
  }

  /**
   * Resolves a placeholder to the newest network that the tutorial created, and an ID to the name next to it in the
   * tutorial's output.
   */
  async function network(client: EngineClient, word: string): Promise<Meaning | undefined> {
    const all = isPlaceholder(word) ? await client.networks.list() : [];
    const [newest] = all
      .filter(({ Name }) => !/^(?:bridge|docker_gwbridge|host|ingress|none)$/.test(Name))
      .sort((a, b) => Date.parse(b.Created) - Date.parse(a.Created));
    return newest ? { own: newest.Name } : byName(client, word);
  }

  /** Resolves a placeholder to the only named volume. */
  async function volume(client: EngineClient, word: string): Promise<Meaning | undefined> {
    const all = isPlaceholder(word) ? (await client.volumes.list()).filter(({ Name }) => !anyID.test(Name)) : [];
    return all.length === 1 ? { own: all[0]!.Name } : undefined;
  }

  /**
   * Resolves an ID to the name next to it in the tutorial's output, and a placeholder or an unlisted ID to the only
   * secret or config.
   */
  const ofKind =
    (kind: 'config' | 'secret') =>
    async (client: EngineClient, word: string): Promise<Meaning | undefined> => {
      const isID = [swarmID, fewOfID, /^[a-z]\d\d$/].some((one) => one.test(word)) && !rowOf(word)?.length;
      const all = isPlaceholder(word) || (isID && isOnlyAsked(word, kind)) ? await client[`${kind}s`].list() : [];
      if (all.length !== 1) return byName(client, word);
      const { ID, Spec } = all[0]!;
      if (ID.startsWith(word)) return { own: word };
      return isPlaceholder(word) || isFree(Spec.Name) ? { own: Spec.Name } : undefined;
    };

  /**
   * Replaces the author's network namespace file in an argument with this swarm's. Uses the network that the tutorial's
   * output lists for that ID, or else the only file of that kind among the machine's `files`.
   */
  async function namespace(process: Process, word: string, files: readonly string[]): Promise<string> {
    const [, file = '', kind = '', id = ''] = /\/netns\/((\d-|lb_)([0-9a-z]{9,10}))$/.exec(word) ?? [];
    if (!file) return word;
    const { networks } = await managerFor(engine(undefined));
    const name = rowOf(id)?.[0];
    const alike = files.filter((one) => one.replace(/^\d/, '1').startsWith(kind.replace(/^\d/, '1')));
    const isAuthors = isTyped(process, file, typed()) && !(await networks.list()).some(({ Id }) => Id.startsWith(id));
    const only = isAuthors && alike.length === 1 && isFree(alike[0]!) ? alike[0]! : file;
    const own =
      name === undefined
        ? (meanings.get(file)?.own ?? only)
        : kind + (await networks.inspect(name)).Id.slice(0, id.length);
    if (own === file) return word;
    meanings.set(file, { own });
    sayGuess(process, `# ${file} is a namespace of the page's author: here it is ${own}\n`);
    return word.replace(file, own);
  }

  /** Guesses which kind of object an argument of `docker inspect` refers to, as that command accepts all kinds. */
  function kindOf(word: string, argv: readonly string[] = []): Kind | 'task' {
    if (swarmID.test(word) && argv.some((one) => /\.Status\.ContainerStatus|\.NodeID|\.NetworksAttachments/.test(one)))
      return 'task';
    if (isPlaceholder(word))
      return kindWords.find(([, words]) => new RegExp(words, 'i').test(word))?.[0] ?? 'container';
    if (swarmID.test(word) && new RegExp(`docker node .*${word}`).test(page)) return 'node';
    const [name = '', second = ''] = (!containerID.test(word) && rowOf(word)) || [];
    if (/^(?:global|replicated)$/.test(second)) return 'service';
    return /^(?:Down|Ready)$/.test(second) ? 'node' : /\.(?:\d+|\w{25})$/.test(name) ? 'task' : 'container';
  }

  async function translated(process: Process, asked: Kind): Promise<Partial<Process>> {
    const { argv, env } = process;
    const isOfPage = (word: string) => isTyped(process, word, typed());
    // These commands take one object. The later arguments are the container's command, a port, a new name, or options
    // of ps.
    const takesOne = /^(?:container )?(?:commit|exec|port|rename|top) /.test(argv.slice(1).join(' '));
    const result = [...argv];
    let machine: string | undefined;
    for (let at = argv[1] === asked ? 3 : 2; at < argv.length; at++) {
      const given = argv[at]!;
      if (given.startsWith('-')) {
        if (!plainFlag.test(given)) at++;
        const isOfNetwork = given === '--network-add' && isPlaceholder(argv[at] ?? '') && isOfPage(argv[at]!);
        const found = isOfNetwork && (await network(engine(env.get('DOCKER_HOST')), argv[at]!).catch(() => undefined));
        if (!found) continue;
        sayGuess(process, `# ${argv[at]} is a placeholder of the page: here it is ${found.own}\n`);
        result[at] = found.own;
        continue;
      }
      if (argv.slice(1, 3).includes('cp') && !given.includes(':')) continue;
      const ofStack = asked === 'service' ? /^<[^>]*>(?=_\w)/.exec(given)?.[0] : undefined;
      const word = ofStack ?? ofTask.exec(given)?.[1] ?? given.split(/[=:]/)[0]!;
      if (ofHelp.test(word) && isGiven(word)) break;
      if (!isOfPage(word)) {
        if (takesOne) break;
        continue;
      }
      if (isRemoval(argv)) {
        // Never guess the target of a removal: only the tutorial's own output may name it.
        const name =
          /^[0-9a-z]+$/.test(word) && !isGiven(word) ? rowOf(word)?.at(asked === 'container' ? -1 : 0) : undefined;
        if (name) sayGuess(process, `# The page lists ${word} as ${name}: here it is the ${asked} of that name\n`);
        else if (isPlaceholder(word))
          sayGuess(process, `# ${word} is a placeholder of the page: write the name of a ${asked} there\n`);
        result[at] = name ?? given;
        continue;
      }
      const takesTasks =
        argv[1] === 'inspect' || (asked === 'service' && argv[2] === 'logs' && kindOf(word) === 'task');
      const kind = ofStack ? 'stack' : ofTask.test(given) ? 'service' : takesTasks ? kindOf(word, argv) : asked;
      // A placeholder may refer to a different container or service each time.
      if (
        isPlaceholder(word) &&
        (kind !== 'node' ||
          meanings.get(word)?.kind !== kind ||
          (await meansAnother(meanings.get(word)!.own, argv, engine(env.get('DOCKER_HOST')))))
      )
        meanings.delete(word);
      if (!meanings.has(word) && (isPlaceholder(word) || (words.has(word) && !isGiven(word)))) {
        const find = {
          service,
          node,
          container,
          task,
          stack,
          network,
          volume,
          secret: ofKind('secret'),
          config: ofKind('config'),
        }[kind];
        const command = [...argv.slice(at + 1), ...(env.get(typedVariable)?.match(/^\s*[\w-]+/gm) ?? [])];
        const found = await find(engine(env.get('DOCKER_HOST')), word, {
          verb: argv[2]!,
          argv,
          command,
          lines: env.get(typedVariable),
          taken: result.filter((one, index) => one !== argv[index]),
        }).catch(() => undefined);
        if (found) meanings.set(word, { ...found, kind });
        const place = found?.machine ? ` on ${found.machine}` : '';
        const what = isPlaceholder(word) ? 'placeholder of the page' : `${kind} of the page's author`;
        if (found && found.own !== word) sayGuess(process, `# ${word} is a ${what}: here it is ${found.own}${place}\n`);
        if (!found && isPlaceholder(word))
          sayGuess(process, `# ${word} is a ${what}: write the name of a ${kind} there\n`);
      }
      result[at] = given.replace(word, () => meanings.get(word)?.own ?? word);
      machine ??= meanings.get(word)?.machine;
      if (takesOne) break;
    }
    return { argv: result, ...(machine && { env: new Map(env).set('DOCKER_HOST', `tcp://${machine}:2375`) }) };
  }

  /** Returns the arguments of a service or stack command, with this swarm's nodes in its constraints and filters. */
  async function withNodes(process: Process): Promise<readonly string[]> {
    const { argv, env } = process;
    const client = engine(env.get('DOCKER_HOST'));
    const result = [...argv];
    for (const [at, given] of argv.entries()) {
      const [, key, word] = /^(?:--[a-z-]+=)?node(?:\.(hostname|id) ?[=!]= ?|=)(.+)$/.exec(given) ?? [];
      if (!word || !(isPlaceholder(word) || meanings.get(word)?.kind === 'node')) continue;
      if (!isTyped(process, word, typed())) continue;
      const meant = meanings.get(word) ?? (await node(client, word, { verb: 'ps', argv: [], command: [] }));
      if (!meant || meant.own === word) continue;
      meanings.set(word, { ...meant, kind: 'node' });
      const own = key === 'hostname' ? (await client.nodes.inspect(meant.own)).Description.Hostname! : meant.own;
      sayGuess(process, `# ${word} is a node of the page's author: here it is ${own}\n`);
      result[at] = given.slice(0, -word.length) + own;
    }
    return result;
  }

  const leave = onLeavers(page, engine, async (client, word) => {
    return (meanings.get(word) ?? (await node(client, word, { verb: 'rm', argv: [], command: [] })))?.own ?? word;
  });

  const filled = withLastMade(page);

  return (inner: Program): Program =>
    function* (process): Run {
      const program = filled(inner);
      const line = process.argv.join(' ');
      if (/^docker (?:service create|stack deploy) /.test(line)) looked = undefined;
      else
        looked =
          /^(?:docker service ps |docker (?:ps|container ls) .*name=|grep )([a-z][\w-]*)$/i.exec(line)?.[1] ?? looked;
      if (/^docker (?:ps|container (?:ls|ps))(?: |$)/.test(line)) {
        const list = async () => (await engine(process.env.get('DOCKER_HOST')).containers.list()).map(({ Id }) => Id);
        shown = yield* waitFor(list().catch(() => []));
      }
      if (/^docker swarm leave(?: -f| --force)?$/.test(line)) return yield* leave(program, process);
      if (/^docker(?:-compose)? (?:.* )?swarm join(?: |$)/.test(line)) {
        const argv = wholeJoin(page, process.argv);
        if (argv.join(' ') !== line)
          sayGuess(process, '# The page leaves out a part of its join: the shell fills it in\n');
        return yield* finish(program, derive(process, { argv }));
      }
      if (process.argv[0] === 'nsenter' && line.includes('/netns/')) {
        const files = (yield* process.outside!.kernel(process)).namespaces.map(({ name }) => name);
        const words = Promise.all(process.argv.map((word) => namespace(process, word, files).catch(() => word)));
        return yield* finish(program, derive(process, { argv: yield* waitFor(words) }));
      }
      const placed = /^docker (?:service|stack) .*\bnode[.=]/s.test(line)
        ? derive(process, { argv: yield* waitFor(withNodes(process).catch(() => process.argv)) })
        : process;
      const kind = kinds.find((one) => commands[one].test(line));
      const meant = kind ? derive(placed, yield* waitFor(translated(placed, kind))) : placed;
      if (line.startsWith('docker ')) previous = line;
      return yield* finish(program, meant);
    };
}
