import { table } from '../testing/table';
import { noManager } from './no-manager';
import { inSwarm } from './testing/nodes';

export const tables = [
  table(
    inSwarm(noManager),
    [
      'the engine is a worker',
      {
        self: {
          LocalNodeState: 'active',
          ControlAvailable: false,
          RemoteManagers: [{ NodeID: 'a', Addr: '192.0.2.1:2377' }],
        },
      },
      /^failure: This node is a worker.*Swarm: active.*instead: 192\.0\.2\.1\n/s,
    ],
    ['it is a manager', { self: { ControlAvailable: true } }],
    ['it is locked, which is another cause', { self: { LocalNodeState: 'locked' } }],
    ['its state couldn’t be read', { self: undefined }],
    ['it is in no swarm', { self: { LocalNodeState: 'inactive' } }, "isn't part of a swarm"],
    [
      'it has lost its swarm',
      { self: { LocalNodeState: 'error', Error: 'certificate has expired' } },
      /no connection to its swarm.*certificate has expired/s,
    ],
  ),
];
