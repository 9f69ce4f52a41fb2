import type { Example } from '../check/testing/example';
import { service } from '../check/testing/example';
import { web } from '../names/testing/stacks';
import { inFiles } from '../testing/finders';
import { table } from '../testing/table';
import { impossibleConstraint } from './impossible-constraint';

export const examples: readonly Example[] = [
  {
    bad: service('deploy: {placement: {constraints: [node.role == master]}}'),
    marks: 'node.role == master',
    fine: service('deploy: {placement: {constraints: [node.role == Manager]}}'),
  },
  {
    bad: service('deploy: {placement: {constraints: [node.hostname == a, node.hostname == b]}}'),
    marks: 'node.hostname == b',
    fine: service('deploy: {placement: {constraints: [node.hostname != a, node.hostname != b]}}'),
  },
  {
    bad: service('deploy: {placement: {constraints: [label.zone == a]}}'),
    marks: 'label.zone == a',
    fine: service('deploy: {placement: {constraints: [node.labels.zone == a, engine.labels.zone == a]}}'),
  },
  {
    bad: service('deploy: {placement: {constraints: [node.platform.arch == amd64]}}'),
    marks: 'node.platform.arch == amd64',
    fine: service('deploy: {placement: {constraints: [node.platform.arch == x86_64]}}'),
  },
];

const constrained = (...constraints: string[]) => web({ image: 'nginx', deploy: { placement: { constraints } } });
const contradiction = /^failure.*satisfy both/;

export const tables = [
  table(
    inFiles(impossibleConstraint),
    [
      'a constraint has an unknown key',
      constrained('node.rol == manager'),
      /^failure.*valid constraint key.*FIXED.*node\.role == manager/s,
    ],
    ['the key is built in', constrained('node.role == manager')],
    ['the key is a label', constrained('node.labels.disk == ssd')],
    ['the label has no name', constrained('node.labels. == ssd'), /^failure/],
    ['the label lacks its prefix', constrained('labels.disk == ssd'), /FIXED.*node\.labels\.disk == ssd/s],
    ['the key resembles no other', constrained('datacenter == a'), /^failure[^\n]*$/],
    ['an unset variable holds the key', constrained('$KEY == manager')],
    ['the engine can’t read the constraint', constrained('node.rol = manager')],
    [
      'two constraints have that key',
      constrained('node.rol == a', 'node.rol == b'),
      ['valid constraint key', 'valid constraint key'],
    ],
  ),
  table(
    inFiles(impossibleConstraint),
    [
      'a constraint asks for a value that no node has',
      constrained('node.role == master'),
      /^failure.*No node has the role/,
    ],
    ['it excludes that role', constrained('node.role != master')],
    ['the role has a capital', constrained('node.role == Manager')],
    ['an unset variable holds the role', constrained('node.role == $ROLE')],
    [
      'it asks for an image’s name of an architecture',
      constrained('node.platform.arch == amd64'),
      /^failure.*FIXED.*x86_64/s,
    ],
    ['it excludes that architecture', constrained('node.platform.arch != amd64')],
    ['a label has that name as its value', constrained('node.labels.arch == amd64')],
  ),
  table(
    inFiles(impossibleConstraint),
    [
      'two constraints ask for different values of a key',
      constrained('node.hostname == a', 'node.hostname == b'),
      contradiction,
    ],
    ['the values differ only in their case', constrained('node.hostname == a', 'node.hostname == A')],
    ['the keys differ', constrained('node.hostname == a', 'node.id == b')],
    ['built-in keys differ only in their case', constrained('node.hostname == a', 'Node.Hostname == b'), contradiction],
    ['labels differ only in their case', constrained('node.labels.zone == a', 'node.labels.Zone == b')],
    ['the values are ranges of addresses', constrained('node.ip == 10.0.0.0/8', 'node.ip == 10.1.0.0/16')],
    ['an unset variable holds one value', constrained('node.hostname == a', 'node.hostname == $NODE')],
    ['one excludes the other’s value', constrained('node.hostname == a', 'node.hostname != a'), contradiction],
    ['one excludes a third value', constrained('node.hostname == a', 'node.hostname != b')],
    ['both exclude a node', constrained('node.hostname != manager', 'node.hostname != worker')],
    ['they exclude both roles', constrained('node.role != manager', 'node.role != worker'), contradiction],
    ['they exclude one role twice', constrained('node.role != manager', 'node.role != manager')],
    ['one of the excluded roles doesn’t exist', constrained('node.role != manager', 'node.role != master')],
  ),
];
