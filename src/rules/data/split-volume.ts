import type { Cause } from '../cause';
import { findSplitVolumes } from './split-volume.in-swarm';

export const splitVolume: Cause = {
  code: 'split-volume',
  page: {
    title: 'Services that share a volume may run on different nodes',
    what: 'One service doesn’t find the files that another has written, such as the uploads that it should process.',
    rule: 'Each node has its own volume of that name. The scheduler doesn’t keep the services of a volume together.',
    details: ['If the services already run apart, first copy the files to one node.'],
    sample:
      'The services shop_web, shop_worker mount the volume shop_uploads on different nodes, so they don’t see each other’s files.',
    fix: 'Give all services of the volume the same constraint, which only one node meets. Or use storage that all nodes share.',
    example: 'deploy:\n  placement: {constraints: [node.labels.uploads == true]}',
    manual: 'doctor.md#findings',
  },
  inReport: findSplitVolumes,
};
