import type { Example } from '../check/testing/example';
import { service } from '../check/testing/example';
import { web } from '../names/testing/stacks';
import { inFiles } from '../testing/finders';
import { table } from '../testing/table';
import { ignoredPreference } from './ignored-preference';

export const examples: readonly Example[] = [
  {
    bad: service('deploy: {placement: {preferences: [{spread: zone}]}}'),
    marks: 'zone',
    fine: service('deploy: {placement: {preferences: [{spread: node.labels.zone}]}}'),
  },
];

const spreadOver = (spread: string) => web({ image: 'nginx', deploy: { placement: { preferences: [{ spread }] } } });

export const tables = [
  table(
    inFiles(ignoredPreference),
    [
      'a preference names no label',
      spreadOver('rack'),
      /^warning.*such as node\.labels\.rack.*FIXED.*node\.labels\.rack/s,
    ],
    ['it names a label', spreadOver('node.labels.rack')],
    ['it is empty', spreadOver('')],
    ['an unset variable holds it', spreadOver('$SPREAD')],
    ['it names a built-in key', spreadOver('node.id'), /^note.*such as node\.labels\.zone\.$/],
  ),
];
