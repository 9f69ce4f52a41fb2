import { expect, it } from 'vitest';
import { stackOptions } from '../../run/change/testing/swarm';
import { demandsOf } from './demands';
import { machineMeetsConstraints, machinesFor } from './machines';

const orders = <T>(items: T[]): T[][] =>
  items.length < 2
    ? [items]
    : items.flatMap((item, at) => orders(items.toSpliced(at, 1)).map((rest) => [item, ...rest]));

/** Returns the number of services for which no invented machine fits. */
function countUnplaced(placements: string[][]) {
  const services = placements.map((constraints, at) => [
    `s${at}`,
    { image: 'a', deploy: { placement: { constraints } } },
  ]);
  const demands = demandsOf(stackOptions(Object.fromEntries(services)).loaded.config);
  const machines = machinesFor(demands);

  return demands.filter(({ constraints }) => !machines.some((one) => machineMeetsConstraints(one, constraints))).length;
}

it('fits a named machine to all its services, whatever their order', () => {
  const placements = [
    ['node.hostname==pi'],
    ['node.hostname==pc'],
    ['node.hostname==pc', 'node.role==manager'],
    ['node.role!=manager', 'node.hostname==nas'],
    ['node.platform.arch==aarch64', 'node.hostname==pi'],
  ];

  expect(orders(placements).filter((order) => countUnplaced(order) > 0)).toEqual([]);
});

it('can’t give one machine two roles', () => {
  const placements = ['manager', 'worker'].map((role) => ['node.hostname==pc', `node.role==${role}`]);

  expect(orders(placements).map(countUnplaced)).toEqual([1, 1]);
});
