import { table } from '../testing/table';
import { certificateExpiry } from './certificate-expiry';
import { down, inSwarm, manager } from './testing/nodes';

export const tables = [
  table(
    inSwarm(certificateExpiry),
    [
      'the root certificate has expired',
      { nodes: { a: manager, b: {} }, certificateDays: -1 },
      /^failure: .*has expired.*RUN: docker swarm ca --rotate/s,
    ],
    ['it expires in ten days', { certificateDays: 10 }, /^warning: .*expires on 2026-01-12/],
    ['it expires in forty days', { certificateDays: 40 }],
    ['it couldn’t be read', { certificateDays: undefined }],
    ['a node is down, so a rotation wouldn’t end', { nodes: { b: down } }, 'RUN: none'],
  ),
];
