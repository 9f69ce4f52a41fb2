import type { Example } from '../check/testing/example';
import { service } from '../check/testing/example';
import { web } from '../names/testing/stacks';
import { inFiles } from '../testing/finders';
import { table } from '../testing/table';
import { badConstraint } from './bad-constraint';

export const examples: readonly Example[] = [
  {
    bad: service('deploy: {placement: {constraints: [node.role=manager]}}'),
    marks: 'node.role=manager',
    fine: service('deploy: {placement: {constraints: [node.role==manager]}}'),
  },
  {
    bad: service('deploy: {placement: {constraints: [$SET]}}'),
    marks: '$SET',
    fine: service('deploy: {placement: {constraints: [$NOBODY]}}'),
  },
];

const constrained = (constraint: string) =>
  web({ image: 'nginx', deploy: { placement: { constraints: [constraint] } } });

export const tables = [
  table(
    inFiles(badConstraint),
    [
      'a constraint has a single equals sign',
      constrained('node.role=manager'),
      /^failure.*FIXED.*node\.role == manager/s,
    ],
    ['it has two', constrained('node.role==manager')],
    ['its value is in quotes', constrained('node.role == "manager"'), /FIXED.*node\.role == manager/s],
    ['it has no operator', constrained('manager'), /^failure(?!.*FIXED)/s],
    ['a variable’s default has no operator', constrained('${PLACE:-manager}'), /^failure(?!.*FIXED)/s],
    ['an unset variable may hold the operator', constrained('$PLACE')],
    ['an unset variable follows a single equals sign', constrained('node.role=$ROLE'), /^failure/],
  ),
];
