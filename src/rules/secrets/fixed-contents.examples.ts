import type { Example } from '../check/testing/example';
import { service } from '../check/testing/example';

export const examples: readonly Example[] = [
  {
    bad: `${service('configs: [c]')}configs: {c: {file: ./c, name: c1}}`,
    marks: 'c',
    fine: `${service('configs: [c]')}configs: {c: {file: ./c, name: c2}}`,
    cluster: 'configs: [c1]',
  },
  {
    // The config contains "x", and the snapshot has only its fingerprint.
    files: { '/stack/x': 'eA==', '/stack/y': 'eQ==' },
    bad: `${service('configs: [c]')}configs: {c: {file: ./y, name: c1}}`,
    marks: 'c',
    fine: `${service('configs: [c]')}configs: {c: {file: ./x, name: c1}}`,
    cluster: JSON.stringify({
      snapshot: 1,
      configs: [{ ID: 'c', Version: { Index: 1 }, Spec: { Name: 'c1' } }],
      fingerprints: { c1: 'sha256:2d711642b726b04401627ca9fbac32f5c8530fb1903cc4db02258717921a4881' },
    }),
  },
];
