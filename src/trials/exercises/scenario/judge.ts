import type { Service, Task, Trouble } from '../../../api';
import type { EngineClient } from '../../../client/engine-client';
import { isRefusal } from '../../../client/transport';
import { stateOf } from '../../../diagnosis';
import { english } from '../../../formats/message';
import { runsNow } from '../../../observation/observation';
import { slotsOf } from '../../../observation/slots';
import { causeOf, codesMeantBy } from '../../../rules/codes';
import { stackLabel } from '../../../stack/convert/namespace';
import type { Amount, Expectation, ObjectKind } from './scenario';

/** The cluster under test: a trial cluster, or the user's own simulation. */
interface JudgeTarget {
  readonly client: EngineClient;
}

/**
 * Finds a service by its full name, or by its short name if only one stack has it. Throws an error that lists the
 * services.
 */
export async function findService({ client }: JudgeTarget, name: string): Promise<Service> {
  const services = await client.services.list({ status: true });
  const exact = services.find(({ Spec }) => Spec.Name === name);
  if (exact) return exact;
  const short = services.filter(({ Spec }) => Spec.Name === `${Spec.Labels?.[stackLabel]}_${name}`);
  if (short.length === 1) return short[0]!;
  const there = services.map(({ Spec }) => Spec.Name).join(', ');
  if (short.length > 1) throw new Error(`several stacks have a service "${name}": ${there}`);
  throw new Error(there === '' ? `there is no service "${name}"` : `there is no service "${name}", only ${there}`);
}

/** Reads a service's tasks, and the machines without power, which the simulation knows before the managers do. */
async function observe({ client }: JudgeTarget, service: Service) {
  const poweredOff = new Set((await client.lab.nodes()).flatMap(({ power, ID }) => (power === 'off' && ID) || []));
  const tasks = await client.tasks.list({ service: [service.ID] });
  return { now: Date.parse((await client.lab.clock()).now), poweredOff, tasks };
}

async function runningTasks(trial: JudgeTarget, service: Service): Promise<Task[]> {
  const swarm = await observe(trial, service);
  return swarm.tasks.filter((task) => runsNow(task, swarm));
}

/** Returns the running tasks, except those of a crash loop, which run briefly too. */
export async function steadyTasks(trial: JudgeTarget, service: Service): Promise<Task[]> {
  const swarm = await observe(trial, service);
  const looping = new Set(
    slotsOf(service, swarm.tasks, swarm).flatMap(({ current, failures }) => (failures.length > 0 ? current : [])),
  );
  return swarm.tasks.filter((task) => runsNow(task, swarm) && !looping.has(task));
}

export const needsTasks = (amount: Amount): boolean => compare(0, amount, '') !== undefined;

/** Returns undefined if an expectation holds now, or else a description of the actual state. */
export async function expectationFailure(trial: JudgeTarget, expectation: Expectation): Promise<string | undefined> {
  try {
    return await checkExpectation(trial, expectation);
  } catch (error) {
    return (error as Error).message;
  }
}

function checkExpectation(trial: JudgeTarget, expectation: Expectation): Promise<string | undefined> {
  switch (expectation.check) {
    case 'running':
      return judgeRunning(trial, expectation);
    case 'nodes':
      return judgeNodes(trial, expectation);
    case 'pending':
      return judgePending(trial, expectation);
    case 'update':
      return judgeUpdate(trial, expectation);
    case 'resolves':
      return judgeResolves(trial, expectation);
    case 'request':
      return judgeRequest(trial, expectation);
    case 'uses':
      return judgeUses(trial, expectation);
    case 'node':
      return judgeNode(trial, expectation);
    case 'quorum':
      return judgeQuorum(trial, expectation);
    case 'object':
      return judgeObject(trial, expectation);
    case 'fault':
      return judgeFault(trial, expectation);
  }
}

type Of<K extends Expectation['check']> = Extract<Expectation, { check: K }>;

async function judgeRunning(trial: JudgeTarget, { service: name, amount }: Of<'running'>) {
  const service = await findService(trial, name);
  const swarm = await observe(trial, service);
  const { kind, reason, running, surplus, looping } = stateOf(service, swarm.tasks, swarm);
  const counted = (count: number, how = '') =>
    compare(count, amount, `${count} ${count === 1 ? `task of ${name} runs` : `tasks of ${name} run`}${how}`);
  const wrong =
    counted(running + surplus) ??
    (needsTasks(amount) ? counted(running + surplus - looping, ' for more than a moment') : undefined);
  return wrong && kind === 'sick' ? `${wrong} (${english(reason!)})` : wrong;
}

async function judgeNodes(trial: JudgeTarget, { service, amount }: Of<'nodes'>) {
  const tasks = await runningTasks(trial, await findService(trial, service));
  const nodes = new Set(tasks.map(({ NodeID }) => NodeID)).size;
  return compare(nodes, amount, `${service} runs on ${nodes} ${nodes === 1 ? 'node' : 'nodes'}`);
}

async function judgePending(trial: JudgeTarget, { service, amount }: Of<'pending'>) {
  const ID = service === undefined ? undefined : (await findService(trial, service)).ID;
  const tasks = await trial.client.tasks.list({
    'desired-state': ['running', 'ready'],
    ...(ID === undefined ? {} : { service: [ID] }),
  });
  const waiting = tasks.filter(({ Status }) => Status.State === 'pending' || Status.State === 'new');
  const why = waiting.find(({ Status }) => Status.Err)?.Status.Err;
  const count = waiting.length === 1 ? '1 task waits' : `${waiting.length} tasks wait`;
  return compare(waiting.length, amount, `${count} for a node${why ? `: ${why}` : ''}`);
}

async function judgeUpdate(trial: JudgeTarget, { service, state }: Of<'update'>) {
  const { UpdateStatus } = await findService(trial, service);
  if (UpdateStatus?.State === state) return undefined;
  if (!UpdateStatus) return `${service} was never updated`;
  return `the update of ${service} is ${UpdateStatus.State}: ${UpdateStatus.Message}`;
}

/** Returns the IDs of a service's running tasks, or of the container with this name. Throws if nothing can ask. */
async function findAskers(trial: JudgeTarget, from: string): Promise<string[]> {
  const container = (await trial.client.lab.containers()).find(({ name }) => name === from);
  if (container?.state === 'running') return [container.id];
  if (container) throw new Error(`the container ${from} doesn't run`);

  const tasks = await runningTasks(trial, await findService(trial, from));
  if (tasks.length === 0) throw new Error(`no task of ${from} runs that could ask`);
  return tasks.map(({ ID }) => ID);
}

async function judgeResolves(trial: JudgeTarget, { from, name, to, addresses, cause }: Of<'resolves'>) {
  const askers = await findAskers(trial, from);
  const wanted = to === undefined || to === 'nothing' ? undefined : await addressesOf(trial, to);
  for (const asker of askers) {
    const { rcode, answers, troubles } = await trial.client.lab.lookUp({ from: asker, name }, cause !== undefined);
    const found = answers.filter(({ type }) => type === 'A').map(({ data }) => data);
    const told = found.length > 0 ? found.join(', ') : rcode === 'NOERROR' ? 'nothing' : rcode;
    const isRight =
      to === 'nothing'
        ? found.length === 0
        : found.length > 0 && (!wanted || found.every((address) => wanted.has(address)));
    if (!isRight)
      return `from ${from}, ${name} resolves to ${told}${wanted ? `, and not to ${[...wanted].join(', ')}` : ''}`;
    const wrongNumber = addresses && compare(found.length, addresses, `from ${from}, ${name} resolves to ${told}`);
    if (wrongNumber) return wrongNumber;
    const other = cause && otherCause(cause, troubles);
    if (other) return `from ${from}, ${name} ${other}`;
  }
  return undefined;
}

/** Returns the given address, or all of a service's virtual IPs and task addresses. */
async function addressesOf(trial: JudgeTarget, to: string): Promise<Set<string>> {
  if (/^\d+(\.\d+){3}$/.test(to)) return new Set([to]);
  const service = await findService(trial, to);
  const virtual = (service.Endpoint.VirtualIPs ?? []).flatMap(({ Addr }) => Addr ?? []);
  const own = (await runningTasks(trial, service)).flatMap((task) =>
    (task.NetworksAttachments ?? []).flatMap(({ Addresses = [] }) => Addresses),
  );
  return new Set([...virtual, ...own].map((address) => address.replace(/\/.*/, '')));
}

const kindsOf = (troubles: readonly Trouble[] = []): string[] => [...new Set(troubles.map(({ kind }) => kind))];

/** Returns undefined if a trace shows the expected cause, or else a description of the causes that it shows. */
function otherCause(cause: string, troubles: readonly Trouble[] | undefined): string | undefined {
  const kinds = troubles?.length ? kindsOf(troubles) : ['none'];
  return labCodesOf(cause).some((code) => kinds.includes(code))
    ? undefined
    : `has the cause ${kinds.join(', ')}, expected ${cause}`;
}

async function judgeRequest(trial: JudgeTarget, { from, url, status, fails, idle, cause }: Of<'request'>) {
  const askers = from === undefined ? [undefined] : await findAskers(trial, from);
  for (const asker of askers) {
    const answer = await trial.client.lab.http({
      url,
      ...(asker ? { from: asker } : {}),
      ...(idle && { kept: { idle: idle / 1_000 } }),
    });
    // Ignore the status of an answer that isn't HTTP, such as a database's.
    const got = answer.raw === undefined ? answer.status : undefined;
    const isAnswered = answer.outcome === 'answer';
    const where = from === undefined ? '' : `from ${from}, `;
    if (fails ? !isAnswered : isAnswered && (status === undefined ? (got ?? 0) < 400 : got === status)) {
      const other = cause && otherCause(cause, answer.troubles);
      if (other) return `${where}${url} ${other}`;
      continue;
    }
    // The routing mesh always hides the client's address, which matters only if the server answers 403.
    const kinds = kindsOf(answer.troubles).filter((kind) => kind !== 'hidden-client' || got === 403);
    const why = kinds.length > 0 ? ` (cause: ${kinds.join(', ')})` : '';
    if (isAnswered) return `${where}${url} is answered with ${got ?? 'something other than HTTP'}${why}`;
    const last = answer.hops.at(-1);
    return `${where}${url} is ${answer.outcome}${last ? `: ${last}` : ''}${why}`;
  }
  return undefined;
}

/** Checks that all running tasks of a service use the named object. During an update, old tasks don't use it yet. */
async function judgeUses(trial: JudgeTarget, { service, name }: Of<'uses'>) {
  const found = await findService(trial, service);
  const tasks = await runningTasks(trial, found);
  if (tasks.length === 0) return `no task of ${service} runs`;
  const names = [name, `${name}:latest`, `${found.Spec.Labels?.[stackLabel]}_${name}`];
  const without = tasks.filter((task) => !usedBy(task).some((used) => names.includes(used)));
  if (without.length === 0) return undefined;
  return `${without.length} of ${tasks.length} tasks of ${service} don't use ${name}, but ${usedBy(without[0]!).join(', ')}`;
}

/** The names of a task's image, secrets, configs, networks and volumes. */
function usedBy({ Spec, NetworksAttachments }: Task): string[] {
  const { Image = '', Secrets, Configs, Mounts } = Spec.ContainerSpec ?? {};
  return [
    Image.replace(/@.*/, ''),
    ...(Secrets ?? []).map(({ SecretName }) => SecretName),
    ...(Configs ?? []).map(({ ConfigName }) => ConfigName),
    ...(NetworksAttachments ?? []).map(({ Network }) => Network.Spec.Name),
    ...(Mounts ?? []).map(({ Source = '' }) => Source),
  ].filter((name): name is string => Boolean(name));
}

async function judgeNode({ client }: JudgeTarget, { node, state }: Of<'node'>) {
  // The power is the machine's, which needs no swarm.
  if (state === 'off') {
    const isOff = (await client.lab.nodes()).some(({ Hostname, power }) => Hostname === node && power === 'off');
    return isOff ? undefined : `${node} isn't off`;
  }

  const { Spec, Status, ManagerStatus } = await client.nodes.inspect(node);
  const states: readonly string[] = [
    Status.State,
    Spec.Availability ?? 'active',
    Spec.Role,
    ...(ManagerStatus?.Leader ? ['leader'] : []),
    ...(ManagerStatus?.Reachability === 'reachable' && !ManagerStatus.Leader ? ['reachable'] : []),
  ];
  return states.includes(state) ? undefined : `${node} is ${states.join(', ')}`;
}

async function judgeQuorum({ client }: JudgeTarget, { has }: Of<'quorum'>) {
  const lost = await client.nodes.list().then(
    () => false,
    (error: unknown) => {
      if (isRefusal(error) && /does not have a leader/.test(error.message)) return true;
      throw error;
    },
  );
  if (lost !== has) return undefined;
  return has ? 'too few managers are online for a leader' : 'the managers have a leader';
}

async function judgeObject({ client }: JudgeTarget, { kind, name, exists }: Of<'object'>) {
  const names = await listNames(client, kind);
  const isThere = names.includes(name) || (kind === 'image' && names.includes(`${name}:latest`));
  if (isThere === exists) return undefined;
  return exists ? `there is no ${kind} "${name}"` : `the ${kind} "${name}" still exists`;
}

async function listNames(client: EngineClient, kind: ObjectKind): Promise<string[]> {
  switch (kind) {
    case 'container':
      return (await client.lab.containers()).map(({ name }) => name);
    case 'image':
      return (await client.images.list()).flatMap(({ RepoTags }) => RepoTags ?? []);
    case 'network':
      return (await client.networks.list()).map(({ Name }) => Name);
    case 'volume':
      return (await client.volumes.list()).map(({ Name }) => Name);
  }
}

async function judgeFault({ client }: JudgeTarget, { kind }: Of<'fault'>) {
  const active: string[] = (await client.lab.faults()).map((fault) => fault.kind);
  if (kind === 'none') return active.length === 0 ? undefined : `a fault is still active: ${active.join(', ')}`;
  return active.includes(kind) ? undefined : `there is no fault "${kind}"`;
}

function compare(actual: number, { relation, number }: Amount, told: string): string | undefined {
  const holds = {
    '=': actual === number,
    '>=': actual >= number,
    '<=': actual <= number,
    '>': actual > number,
    '<': actual < number,
  }[relation];
  return holds ? undefined : `${told}, expected ${relation === '=' ? '' : `${relation} `}${number}`;
}

const labCodesOf = (code: string): string[] => (causeOf({ code })?.onTrace ? [code] : codesMeantBy(code));
