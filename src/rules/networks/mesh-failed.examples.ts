import { table } from '../testing/table';
import { meshFailed } from './mesh-failed';
import { inProbe, nodeNamed } from './testing/finders';

export const tables = [
  table(
    inProbe(meshFailed),
    [
      'the probe’s port fails on a node',
      { mesh: { port: 30_000, failing: [nodeNamed('two')] } },
      /^failure.*ABOUT: two/s,
    ],
    ['it fails on two nodes', { mesh: { failing: [nodeNamed('one'), nodeNamed('two')] } }, 'ABOUT: swarm'],
    ['it works everywhere', { mesh: { failing: [] } }],
    ['the probe has published no port', { mesh: undefined }],
  ),
];
