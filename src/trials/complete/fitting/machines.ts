import type { Node } from '../../../api';
import { architectureOf, kernelName } from '../../../api';
import { commentLine, quoteIfNeeded } from '../../../formats/words';
import type { Constraint } from '../../../simulation/swarm/constraint';
import { constraintHolds } from '../../../simulation/swarm/constraint';
import type { Demand } from './demands';

type Writable<T> = { -readonly [K in keyof T]: T[K] };

/** A planned machine, with the properties that placement constraints test. */
export interface Machine {
  hostname: string;
  role: 'manager' | 'worker';
  labels: Record<string, string>;
  engineLabels: Record<string, string>;
  /** The architecture by its kernel name, such as `x86_64`. */
  architecture: string;
  /** The node ID, if a constraint requires a particular one. The same applies to `address`. */
  id?: string;
  address?: string;
  /** True if a constraint named the machine, which fixes its hostname and architecture. */
  named: boolean;
  /** True if the machine is already in the swarm, so that only its node labels can change. */
  exists?: boolean;
}

/** True for the three machines of a default swarm, unless a constraint named them. */
const isDefaultMachine = ({ hostname, named }: Machine): boolean => !named && /^swarm-[123]$/.test(hostname);

/**
 * Returns the commands that add a machine to a swarm; they also work in `swarmscope sh`. Steps without a command become
 * shell comments. `resources` holds a new machine's generic resources.
 */
export function commandsFor(machine: Machine, resources: ReadonlyMap<string, number> = new Map()): string[] {
  const { role, labels, engineLabels, architecture, id, address, exists } = machine;
  const hostname = quoteIfNeeded(machine.hostname);
  const options = Object.entries(labels).map(([name, value]) => `--label-add ${quoteIfNeeded(`${name}=${value}`)}`);
  const engine = [
    ...Object.entries(engineLabels).map(([name, value]) => ['label', `${name}=${value}`] as const),
    ...[...resources].map(([kind, count]) => ['node-generic-resource', `${kind}=${count}`] as const),
  ];
  const made = engine.map(([option, value]) =>
    option === 'label'
      ? `--engine-label ${quoteIfNeeded(value)} `
      : `--engine-opt ${quoteIfNeeded(`${option}=${value}`)} `,
  );
  const isThere = exists || isDefaultMachine(machine);
  return [
    ...(isThere
      ? []
      : [
          `docker-machine create ${made.join('')}${hostname} && ssh ${hostname} docker swarm join --token $(docker swarm join-token -q ${role}) swarm-1`,
        ]),
    ...(exists || !isThere
      ? []
      : engine.map(([option, value]) => commentLine(`${hostname} runs dockerd --${option} ${quoteIfNeeded(value)}`))),
    ...(options.length > 0 ? [`docker node update ${options.join(' ')} ${hostname}`] : []),
    ...(id === undefined || exists ? [] : [commentLine(`${hostname} is the node ${id}`)]),
    ...(address === undefined || exists ? [] : [commentLine(`${hostname} has the address ${address}`)]),
    ...(architecture === 'x86_64' || exists ? [] : [commentLine(`${hostname} is an ${architecture} machine`)]),
  ];
}

export function machineToNode({
  hostname,
  role,
  labels,
  engineLabels,
  architecture,
  id,
  address,
}: Machine): Writable<Node> {
  return {
    ID: id ?? hostname,
    Version: { Index: 0 },
    CreatedAt: '',
    UpdatedAt: '',
    Spec: { Role: role, Availability: 'active', Labels: labels },
    Description: {
      Hostname: hostname,
      Platform: { OS: 'linux', Architecture: architecture },
      Engine: { Labels: engineLabels },
    },
    Status: { State: 'ready', ...(address === undefined ? {} : { Addr: address }) },
  };
}

export const machineMeetsConstraints = (machine: Machine, constraints: readonly Constraint[]) => {
  const node = { ...machineToNode(machine), Role: machine.role };
  return constraints.every((constraint) => constraintHolds(constraint, node));
};

/**
 * Returns the machine changed to meet a constraint, or undefined if the constraint is impossible or conflicts with the
 * machine.
 */
function applyConstraint(machine: Machine, { key, operator, value }: Constraint): Machine | undefined {
  if (operator === '!=') return machine;
  const lower = key.toLowerCase();
  if (lower === 'node.id') return machine.id || machine.exists ? undefined : { ...machine, id: value };
  if (lower === 'node.ip')
    return machine.address || machine.exists ? undefined : { ...machine, address: addressIn(value, machine) };
  const label = key.replace(/^[^.]+\.labels\./i, '');
  if (lower === 'node.role') return machine.role === value.toLowerCase() ? machine : undefined;
  if (lower === 'node.hostname') return machine.named ? undefined : { ...machine, hostname: value, named: true };
  if (lower === 'node.platform.arch') {
    const known = architectureOf(value);
    return known && kernelName(known) === value && !machine.named ? { ...machine, architecture: value } : undefined;
  }
  if (lower.startsWith('node.labels.'))
    return label in machine.labels ? undefined : { ...machine, labels: { ...machine.labels, [label]: value } };
  if (lower.startsWith('engine.labels.'))
    return label in machine.engineLabels || machine.exists
      ? undefined
      : { ...machine, engineLabels: { ...machine.engineLabels, [label]: value } };
  return undefined;
}

/** Returns a constraint's address, or picks an address for the machine if the constraint names a subnet. */
function addressIn(value: string, { hostname }: Machine): string {
  const [base = '', length] = value.split('/');
  const number = Number(/\d+$/.exec(hostname)?.[0] ?? 1);
  return length === undefined ? base : base.replace(/\d+$/, (last) => String(Number(last) + number));
}

/** Returns the machine changed to meet all constraints, or undefined if that is impossible. */
export function adaptToConstraints(machine: Machine, constraints: readonly Constraint[]): Machine | undefined {
  let result: Machine | undefined = machine;
  for (const constraint of constraints) {
    if (!machineMeetsConstraints(result, [constraint])) result = applyConstraint(result, constraint);
    if (!result) return undefined;
  }
  return machineMeetsConstraints(result, constraints) ? result : undefined;
}

export const defaultMachine = (index: number, role: Machine['role']): Machine => ({
  hostname: `swarm-${index + 1}`,
  role,
  labels: {},
  engineLabels: {},
  architecture: 'x86_64',
  named: false,
});

const isThere = ({ hostname, id, address }: Machine, others: readonly Machine[]): boolean =>
  others.some(
    (other) =>
      other.hostname === hostname ||
      (id !== undefined && other.id === id) ||
      (address !== undefined && other.address === address),
  );

/** A machine keeps the role and the architecture that it has when it gets its name, so those demands must come first. */
function describesMachine({ constraints }: Demand): boolean {
  const keys = constraints.map(({ key }) => key.toLowerCase());
  return keys.includes('node.hostname') && (keys.includes('node.role') || keys.includes('node.platform.arch'));
}

/** Plans machines that give every service the placements it needs, as far as that is possible. */
export function machinesFor(demands: readonly Demand[]): Machine[] {
  let machines = [defaultMachine(0, 'manager'), defaultMachine(1, 'worker'), defaultMachine(2, 'worker')];
  const count = ({ constraints }: Demand) =>
    machines.filter((machine) => machineMeetsConstraints(machine, constraints)).length;
  const stillFits = (others: readonly Machine[]) => {
    const before = demands.map(count);
    const old = machines;
    machines = [...others];
    const isWorse = demands.some((demand, index) => count(demand) < Math.min(before[index]!, demand.machines));
    machines = old;
    return !isWorse;
  };
  for (const demand of new Set([...demands.filter(describesMachine), ...demands])) {
    // Services with the same host port need different machines, so their labels must not end up on one.
    const rivals = demands.filter(
      (other) =>
        other !== demand &&
        other.hostPorts.some((port) => demand.hostPorts.includes(port)) &&
        count(other) <= other.machines,
    );
    for (let missing = demand.machines - count(demand); missing > 0; missing--) {
      const { constraints } = demand;
      const changed = machines.findIndex((machine) => {
        if (rivals.some((rival) => machineMeetsConstraints(machine, rival.constraints))) return false;
        const better = machineMeetsConstraints(machine, constraints)
          ? undefined
          : adaptToConstraints(machine, constraints);
        const others = machines.filter((other) => other !== machine);
        return better && !isThere(better, others) && stillFits([better, ...others]);
      });
      if (changed >= 0) {
        machines[changed] = adaptToConstraints(machines[changed]!, constraints)!;
        continue;
      }
      const added =
        adaptToConstraints(defaultMachine(machines.length, 'worker'), constraints) ??
        adaptToConstraints(defaultMachine(machines.length, 'manager'), constraints);
      // Stop if no machine can meet the service's requirements; the plan will show why.
      if (!added || isThere(added, machines)) break;
      machines.push(added);
    }
  }
  return machines.sort((a, b) => Number(a.role === 'worker') - Number(b.role === 'worker'));
}
