import type { Example } from '../check/testing/example';
import { service } from '../check/testing/example';
import { inFiles } from '../testing/finders';
import { table } from '../testing/table';
import { missingMount } from './missing-mount';

export const examples: readonly Example[] = [
  {
    bad: service('volumes: ["./stie:/site:ro"]'),
    marks: '"./stie:/site:ro"',
    fine: service('volumes: ["./site:/site:ro"]'),
    files: { '/stack/stie': null },
  },
];

const mounting = (mount: unknown) => ({ stack: { services: { web: { image: 'acme/web', volumes: [mount] } } } });
const site = new Set(['/repo/site']);

export const tables = [
  table(
    inFiles(missingMount),
    [
      'the checkout lacks a relative mount',
      { ...mounting('./site:/site'), absentMounts: site },
      /^warning.*"\.\/site"/,
    ],
    ['the checkout has it', { absentMounts: new Set<string>() }],
    ['Git ignores it', { meantAbsent: site }, 'note'],
    ['it has the long form', mounting({ type: 'bind', source: './site', target: '/site' }), 'warning'],
    ['it is a path of the nodes', mounting('/repo/site:/site')],
  ),
];
