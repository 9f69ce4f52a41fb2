import type { Node, ServiceSpec } from '../../../api';
import type { EngineClient } from '../../../client/engine-client';
import type { UserFiles } from '../../../client/user-files/user-files';
import { bareRoutePath, hasServiceSpec } from '../../../client/user-files/user-files';
import { closestSpelling } from '../../../formats/spelling';
import type { Constraint } from '../../../simulation/swarm/constraint';
import { nodeMatches, parseConstraints } from '../../../simulation/swarm/constraint';
import { hasHostname } from '../../../terminal/shell/engines';
import { callsMachineTool } from '../pages/machine-calls';
import { remarkedWorkers } from '../pages/machine-remarks';
import { withoutPrompts } from '../pages/prompts';
import { roleByName } from '../pages/roles';
import { nodeRow } from '../pages/step-machines';
import { isLocalOnlyImage } from './unbuilt-images';

/**
 * Matches typical machine names in tutorials: `worker1`, `prod-db-2`, `swarm-manager`, `node-b`, `ip-10-0-0-7`. IDs
 * don't match, as they mix digits and letters.
 */
const usual =
  /^(?:(?=[a-z])(?:(?:[a-z]*\d{0,3}|k[038]s)[._-])*[a-z]*\d{1,3}|(?:[a-z]+[_-])*(?:manager|master|leader|worker|slave)(?:\d*[_-](?:host|node|server|vm)|[_-]?(?:one|two|three))?|(?:[a-z]+[_-])+[a-e]|(?:manager|node|worker)[a-e])$/i;

/** Matches the cloud or company domain after a machine's name, such as `.ec2.internal`. */
export const domainSuffix =
  /(?:\.[a-z][\w-]*)*\.(?:com|example|home|internal|lab|lan|local|localdomain|net|org|test|[a-z]{2})$/;

/** Returns the note that says that a machine was created because the script named it. */
export const newMachineNote = (host: string): string => `# ${host} is a new machine of the simulation, with Docker\n`;

/** Matches the default node names, such as `swarm-1`. */
const unnamed = /^swarm-[1-9]\d*$/;

/** The longest wait for the swarm to learn a node's new name, in seconds. */
const longest = 30;

/** Returns the node names in an API request: the node being inspected, or those in a service's constraints. */
function namesIn(method: string, path: string, body: unknown): readonly string[] {
  const route = bareRoutePath(path);
  const asked = method === 'GET' ? /^\/nodes\/([^/]+)$/.exec(route)?.[1] : undefined;
  if (asked !== undefined) return [asked];
  return constrained(method, path, body, /\bnode\.hostname ?== ?([\w.-]+)/g);
}

/** Returns the names in the constraints that match `form`, if the request creates or updates a service. */
function constrained(method: string, path: string, body: unknown, form: RegExp): readonly string[] {
  if (method !== 'POST' || !hasServiceSpec(bareRoutePath(path))) return [];
  return [...JSON.stringify(body ?? '').matchAll(form)].map(([, name]) => name!);
}

/**
 * Returns a service's constraints other than `node.hostname`. Returns none if one is malformed, as the engine will
 * refuse the service.
 */
function otherConstraints(service: Partial<ServiceSpec> | undefined): readonly Constraint[] {
  try {
    const all = parseConstraints(service?.TaskTemplate?.Placement?.Constraints ?? []);
    return all.filter(({ key }) => key.toLowerCase() !== 'node.hostname');
  } catch {
    return [];
  }
}

/** Returns the node role that the constraints require, if any. */
function roleIn(constraints: readonly Constraint[]): 'manager' | 'worker' | undefined {
  const found = constraints.find(({ key, value }) => /^node\.role (?:manager|worker)$/i.test(`${key} ${value}`));
  return found && (/^m/i.test(found.value) === (found.operator === '==') ? 'manager' : 'worker');
}

/**
 * Returns the names and addresses that a script assigns to worker variables, as in `WORKER_IPS=(10.0.0.2 10.0.0.3)`.
 */
const assignedWorkers = (script: string): readonly string[] =>
  [...script.matchAll(/\b\w*(?:worker|slave)\w*=(?:\([^)]*|"[^"\n]*|'[^'\n]*|\S+)/gi)].flatMap(
    ([text]) => text.replace(/^\w+=|\$\{?\w+(?::?-)?|\w+@/g, ' ').match(/\w[\w.-]*/g) ?? [],
  );

/** Matches words that aren't machine names, such as `drain` or `self`. */
const isOther = /^(?:active|drain|pause|self|worker|manager)$|exist|node|name|such|missing|unknown|(?:^|-)id$/;

/**
 * Matches hostnames that a stack uses on purpose to show an unschedulable task, and node IDs written instead of
 * hostnames.
 */
const isNoMachine =
  /\b(?:bad|no|none|not)\b|^[_.-]|bogus|disabled|dummy|fake|ghost|impossible|invalid|never|nowhere|wrong|^\w{12}$(?<=\d.*)|^\w{25}$/i;

/**
 * Returns unusual node names that appear in several of a script's commands, or that a tutorial labels or promotes. A
 * wrong name usually appears only once.
 */
function repeated(script: string, isPage: boolean): readonly string[] {
  const commands = script
    .replace(/(?<=\bdocker node ).*/g, (rest) => rest.replace(/(["'`]).*?\1|\$\(.*\)/g, '_'))
    .matchAll(/\bdocker node (?:inspect|promote|ps|update) ([^|;&<>#\n]*)(?:$|#|\|(?!\|))/gm);
  const names = [...commands]
    .flatMap((one) => (isPage && / --label-add| promote /.test(one[0]) ? [one, one] : [one]))
    .flatMap(([, words]) =>
      words!.replace(/(?<!\S)(?:-f|--(?:availability|filter|format|label-\w+|role)) +\S+/g, '').split(/\s+/),
    )
    .filter((word) => /^[A-Za-z][A-Za-z\d.-]+$/.test(word));
  // Exclude IDs (digits and no dash) and placeholders (only capitals).
  const isName = (name: string) =>
    !isOther.test(name.toLowerCase()) && !/^(?:[a-z\d]*\d[a-z\d]*|[A-Z-]{3,}|XX)$/.test(name);
  const isNumbered = (name: string) => /\d/.test(name) && usual.test(name.replace(domainSuffix, ''));
  return names.filter((name, at) => names.indexOf(name) < at && isName(name) && !isNumbered(name));
}

/**
 * Returns the names of nodes that start as workers: the script calls or lists them as workers, or promotes or removes
 * them before any demotion.
 */
export function workersIn(script: string, page = ''): readonly string[] {
  const lines = [...script.matchAll(/\bnode (?:promote|demote|rm|update .*?--role[ =](?:manager|worker))\b.*/g)];
  const words = lines.map(([line]) => line.split(/[\s=;]+/));
  const isDemoted = (name: string) =>
    words.find((line) => line.includes(name))!.some((word) => /^(?:demote|worker)$/.test(word));
  const changed = words.flat().filter((name) => usual.test(name) && !isDemoted(name));
  const listed = [...page.matchAll(nodeRow)].flatMap(([, name, ofManager]) => (ofManager ? [] : name!));
  const remarked = remarkedWorkers(withoutPrompts(page));
  return [...changed, ...listed, ...remarked, ...assignedWorkers(script), ...repeated(script, page !== '')].filter(
    (name) => roleByName(name) === undefined,
  );
}

/**
 * Returns the numbered node names that a script searches for before using a node, as in `docker node ls | grep worker2`
 * or a task filter. Returns none if the script joins machines.
 */
export function searchedNodeNames(script: string): readonly string[] {
  if (/\bswarm join /.test(script) || callsMachineTool.test(script)) return [];
  if (!/\bdocker node (?:inspect|promote|ps|update)\b|\bnode\.(?:hostname|id) ?==|\bnode=/.test(script)) return [];
  const lists = script.matchAll(
    /\bdocker (?:node ls\b.*(?:\bgrep (?:-\w+ )*|\bname=)|(?:service|stack) ps .*[ "'=]node=)["'^]*\$?\{?([\w.-]+)/g,
  );
  const assigned = (word: string) =>
    /^\w+$/.test(word) ? new RegExp(`\\b${word}=["']?(?:\\$\\{\\w+:-)?([\\w.-]+)`).exec(script)?.[1] : undefined;
  return [...lists].map(([, word]) => assigned(word!) ?? word!).filter((name) => /\d$/.test(name) && usual.test(name));
}

/** Returns the default node names, such as `swarm-2`, that a script or stack file uses. */
export const defaultNodeNamesIn = (script: string): readonly string[] =>
  script.match(/(?<![\w.]|\w-)swarm-\d+(?![\w-])/g) ?? [];

/** Picks the node to rename: preferably one that matches the name's address, number or letter, otherwise a worker. */
function nodeFor(name: string, nodes: readonly Node[], role = roleByName(name), among = nodes): Node | undefined {
  const free = among.filter(
    ({ Spec, Description, Status }) =>
      unnamed.test(Description.Hostname ?? '') && Status.State === 'ready' && Spec.Role === (role ?? Spec.Role),
  );
  const letter = /(?:[_-]|node|manager|worker)([a-e])$/i.exec(name)?.[1];
  const number = letter ? Number.parseInt(letter, 16) - 9 : Number(/\d*$/.exec(name)![0]);
  const byAge = nodes.toSorted((a, b) => Date.parse(a.CreatedAt) - Date.parse(b.CreatedAt));
  // If a script added all the machines, their `swarm-N` names don't start at 1, so pick the Nth oldest node instead.
  const isOfOthers = nodes.every(({ Status }) => !Status.Addr?.startsWith('192.168.99.'));
  const alike = isOfOthers ? byAge[number - 1]?.Description.Hostname : `swarm-${number}`;
  return (
    free.find(({ Status }) => name === `ip-${Status.Addr?.replaceAll('.', '-')}`) ??
    free.find(({ Description }) => Description.Hostname === alike) ??
    free.find(({ Status }) => Status.Addr?.endsWith(`.${/\d{2,3}$/.exec(name)?.[0]}`)) ??
    free.find(({ Spec }) => Spec.Role === (role ?? 'worker'))
  );
}

/**
 * Returns true if a name differs from a node's name by one letter inside its last word. A different ending means a
 * different machine.
 */
function isMisspelt(name: string, nodes: readonly Node[]): boolean {
  const [, before = '', end] = /^(.*?)[a-z]{5,}([a-z][^a-z]*)$/i.exec(name) ?? [];
  if (end === undefined) return false;
  const names = nodes.map(({ Description }) => Description.Hostname ?? '');
  const alike = names.filter((one) => one.startsWith(before) && one.endsWith(end));
  return closestSpelling(name, alike, 1) !== undefined;
}

/** Renames the swarm's nodes to the names that the script's author used. */
export class NamedNodes {
  constructor(
    private readonly client: EngineClient,
    private readonly sleep: (milliseconds: number) => Promise<void>,
    private readonly say: (text: string) => void,
    private readonly workers: readonly string[] = [],
    /** True if a new node may join when a name is needed and all nodes are already renamed. */
    private readonly mayAdd = true,
    /** Hostnames to give to nodes when the script first asks about any node. That request empties this array. */
    private readonly sought: string[] = [],
    /** Node names that must stay, because the script uses them. Names in constraints are added to this set. */
    private readonly kept = new Set<string>(),
  ) {}

  /**
   * Returns the nodes that may be renamed. The script's own machine is always among them, because it has the script's
   * files.
   */
  #open(nodes: readonly Node[]): readonly Node[] {
    return nodes.filter(({ Description: { Hostname = '' } }) => Hostname === 'swarm-1' || !this.kept.has(Hostname));
  }

  #nodeFor(name: string, nodes: readonly Node[], role?: 'manager' | 'worker', among = nodes): Node | undefined {
    return nodeFor(name, nodes, role, this.#open(among));
  }

  readonly before: UserFiles['before'] = async (method, path, body) => {
    for (const name of constrained(method, path, body, /\bnode\.hostname ?[=!]= ?([\w.-]+)/g)) this.kept.add(name);
    const names = [
      ...(method !== 'DELETE' && bareRoutePath(path).startsWith('/nodes') ? this.sought.splice(0) : []),
      ...namesIn(method, path, body),
    ];
    const isStack = names.length > 0 && JSON.stringify(body ?? '').includes('com.docker.stack.namespace');
    for (const name of names) {
      // Accept even unusual names from a stack file, which is written for a swarm that has those machines.
      const isOfStack = isStack && !isOther.test(name) && !isNoMachine.test(name);
      if (usual.test(name.replace(domainSuffix, '')) || this.workers.includes(name) || isOfStack)
        await this.give(name, body as Partial<ServiceSpec> | undefined);
    }
    for (const name of constrained(method, path, body, /\bnode\.hostname ?!= ?([\w.-]+)/g)) {
      if (!usual.test(name.replace(domainSuffix, '')) || isNoMachine.test(name) || /exist/.test(name)) continue;
      // For a `node.hostname != NAME` constraint, rename a node only if another one is left to run the service, and
      // never add a node.
      const members = await this.client.nodes.list().catch(() => []);
      if (members.length > 1 && this.#nodeFor(name, members)) await this.give(name);
    }
  };

  /** Returns this machine's node if it hasn't been renamed yet and has the image, which is in no registry. */
  async #builderOf(image: string | undefined, members: readonly Node[]): Promise<Node | undefined> {
    const found = image && (await this.client.images.list()).find(({ RepoTags }) => RepoTags?.includes(image));
    if (!found || !(await isLocalOnlyImage(this.client, image, found))) return undefined;
    const { NodeID } = (await this.client.system.info()).Swarm;
    return this.#open(members).find(({ ID, Description }) => ID === NodeID && unnamed.test(Description.Hostname ?? ''));
  }

  /**
   * Returns true if an existing node should be renamed for an unknown host, instead of adding a machine. Normally only
   * a worker qualifies, and not if a new machine would join as a manager (`joins`). Any node qualifies if the script
   * sends the host an HTTP request (`serves`). Any node also qualifies if the script created services or named a node
   * before it reached another machine (`hasMet` is false), as it is then already on its manager.
   */
  async hasFree(name: string, joins: boolean, hasMet: boolean, serves: boolean): Promise<boolean> {
    const members = await this.client.nodes.list().catch(() => []);
    const node = this.#nodeFor(name, members);
    // If all nodes are already renamed, a new node can answer requests for the services.
    if (!node) return serves && this.mayAdd && members.length > 0 && (await this.client.services.list()).length > 0;
    if (members.length === 1 && !serves) return false;
    if (!hasMet && members.some(({ Description }) => !unnamed.test(Description.Hostname ?? ''))) return true;
    return (
      (!joins && node.Spec.Role === 'worker') || ((serves || !hasMet) && (await this.client.services.list()).length > 0)
    );
  }

  /**
   * Gives a docker-machine name to a node that hasn't been renamed, and promotes the node if the script needs a
   * manager. The leader gets the first name that isn't a worker's and has no number above 1. Returns false if no node
   * was free.
   */
  async giveMachine(name: string, managers: readonly string[]): Promise<boolean> {
    const { nodes } = this.client;
    const members = await nodes.list().catch(() => []);
    const role = managers.includes(name) ? 'manager' : this.workers.includes(name) ? 'worker' : roleByName(name);
    const leader =
      role === 'worker' || /(?:[2-9]|[1-9]\d)$/.test(name) ? undefined : this.#nodeFor('', members, 'manager');
    const node = leader ?? this.#nodeFor(name, members, 'worker');
    if (!node) return false;
    if (role === 'manager' && !leader) {
      await nodes.update(node.ID, node.Version.Index, { ...node.Spec, Role: role });
      this.say(`# ${node.Description.Hostname} is a manager from now on, as this script needs\n`);
    }
    await this.#rename(node.Description.Hostname!, name);
    return true;
  }

  /** Returns the name of the oldest ready worker that isn't in `taken`, if the swarm has services. */
  async workerBeside(taken: readonly string[]): Promise<string | undefined> {
    const members = await this.client.nodes.list().catch(() => []);
    if (members.length < 2 || (await this.client.services.list()).length === 0) return undefined;
    return members
      .filter(({ Spec, Status }) => Spec.Role === 'worker' && Status.State === 'ready')
      .sort((a, b) => Date.parse(a.CreatedAt) - Date.parse(b.CreatedAt))
      .map(({ Description }) => Description.Hostname!)
      .find((name) => !taken.includes(name));
  }

  /** Assigns a name to a node, unless one already has it. Prefers a node that can run `service`. */
  async give(name: string, service?: Partial<ServiceSpec>): Promise<void> {
    const { lab, nodes } = this.client;
    if ((await lab.nodes()).some((machine) => hasHostname(machine, name))) return;
    // If this machine isn't a manager, leave it to the engine to report that.
    const members = await nodes.list().catch(() => []);
    // Check the node list, because a node stays in the swarm even after its machine is gone.
    const isMember = members.some(({ Description }) => Description.Hostname === name);
    if (members.length === 0 || isMember || isMisspelt(name, members)) return;
    // A login may already have given a machine this name without the domain.
    const short = members.find(({ Description }) => Description.Hostname === name.replace(domainSuffix, ''));
    const constraints = otherConstraints(service);
    const role = roleByName(name) ?? roleIn(constraints) ?? (this.workers.includes(name) ? 'worker' : undefined);
    const fitting = members.filter((one) => nodeMatches(constraints, { ...one, Role: one.Spec.Role }));
    const image = service?.TaskTemplate?.ContainerSpec?.Image;
    // Prefer the machine that built the service's image, unless the name clearly means another machine.
    const builder = role === 'worker' || /[2-9]$/.test(name) ? undefined : await this.#builderOf(image, members);
    const fit =
      this.#nodeFor(name, members, role, fitting) ??
      (fitting.length < members.length ? this.#nodeFor(name, members, role ?? 'manager', fitting) : undefined);
    // Fall back to ignoring the constraints, because the script may add the required label later.
    const node =
      short ?? (builder && (!fit || fitting.includes(builder)) ? builder : (fit ?? this.#nodeFor(name, members, role)));
    // Don't rename the leader to `manager2` or higher, because that name implies that another node is the first
    // manager.
    const isFurther =
      this.mayAdd && !short && node?.ManagerStatus?.Leader && /(?:manager|master)[_-]?0*[2-7]$/i.test(name);
    const free = isFurther ? undefined : node?.Description.Hostname;
    if (free !== undefined) return this.#rename(free, name);
    if (!this.mayAdd) return;
    await lab.addNode({ name, join: true, role: role ?? 'worker' });
    this.say(newMachineNote(name));
    await this.#known(name);
  }

  async #rename(free: string, name: string): Promise<void> {
    await this.client.lab.storeFiles(free, { '/etc/hostname': `${name}\n` });
    this.say(`# ${free} is called ${name} from now on, as in this script\n`);
    await this.#known(name);
  }

  /** Waits until the swarm lists a node with this name. */
  async #known(name: string): Promise<void> {
    const isKnown = async () =>
      (await this.client.nodes.list()).some(({ Description }) => Description.Hostname === name);
    for (let second = 0; second < longest && !(await isKnown()); second++) await this.sleep(1_000);
  }
}
