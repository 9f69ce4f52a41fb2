import { table } from '../testing/table';
import { hostPortInUse } from './host-port';
import { onPortChange } from './testing/change';

const port = { PublishMode: 'host', PublishedPort: 80, TargetPort: 80 } as const;

export const tables = [
  table(
    onPortChange(hostPortInUse),
    ['a service gets a port in host mode', { wanted: port, runsOn: ['one', 'two'] }, /^doubt.*free on one, two/],
    ['the port is on the routing mesh', { wanted: { PublishMode: 'ingress' } }],
    ['the engine chooses its number', { wanted: { PublishedPort: 0 } }],
    ['its tasks have the port on each node already', { before: port }],
    ['they have another port', { before: { ...port, PublishedPort: 81 } }, 'free on one, two'],
    ['the manager’s ports are known', { manager: { nodeID: 'one', ports: [] } }, 'free on two'],
    ['they couldn’t be read', { manager: { nodeID: 'one' } }, 'free on one, two'],
    ['the copy is exact', { state: [] }],
  ),
];
