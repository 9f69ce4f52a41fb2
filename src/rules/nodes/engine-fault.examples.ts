import type { NetworkResource, Task } from '../../api';
import { at, serviceOf, taskOf } from '../../diagnosis/testing/timeline';
import { table } from '../testing/table';
import { engineFault } from './engine-fault';
import { down, inSwarm } from './testing/nodes';

const find = inSwarm(engineFault);
const app = serviceOf('app');
const engine = (EngineVersion: string) => ({ Description: { Engine: { EngineVersion } } });
const network = (more: Partial<NetworkResource> = {}) => ({
  networks: [{ Id: 'back', Name: 'back', Driver: 'overlay', ...more } as NetworkResource],
});
const attached = { NetworksAttachments: [{ Network: { ID: 'back' } }] } as unknown as Partial<Task>;
const runningOn = (...nodes: string[]) => ({
  tasks: nodes.map((NodeID) => taskOf(app, 'running', 0, 1, { NodeID, ...attached })),
});
const onTwoNodes = (version: string) => ({
  nodes: { a: engine(version), b: engine('28.5.2') },
  ...runningOn('a', 'b'),
});

const rejectedWith = (Err: string) =>
  taskOf(app, 'rejected', 100, 101, { NodeID: 'a', Status: { State: 'rejected', Timestamp: at(101), Err } });
const refused = rejectedWith('unauthorized: authentication required');
const startedAt = (created: number) => ({ tasks: [refused, taskOf(app, 'running', created, created, { Slot: 2 })] });

const publishing = (PublishMode: 'host' | 'ingress') => ({
  services: [{ ...app, Endpoint: { Spec: {}, Ports: [{ TargetPort: 80, PublishedPort: 81, PublishMode }] } }],
});
const calling = (address: string, state: 'running' | 'shutdown' = 'running') => ({
  tasks: [taskOf(app, state, 0, 1, { NodeID: 'a', Spec: { ContainerSpec: { Env: [`API=http://${address}`] } } })],
});

export const tables = [
  table(
    find,
    [
      'engines with different keys share an encrypted network',
      { ...onTwoNodes('29.1.3'), ...network({ Options: { encrypted: '' } }) },
      /^warning: .*29\.1\.3 runs on a.*28\.5\.2 runs on b.*#51798/s,
    ],
    ['the network isn’t encrypted', network()],
    ['the release has the fix', { nodes: { a: engine('29.2.1') } }],
    ['both engines have the bug', { nodes: { b: engine('29.2.0') } }],
    ['the node with the bug has no task there', runningOn('b')],
    ['the other node is down', { nodes: { b: down } }],
    [
      'an engine of unknown version is only in the routing mesh',
      { nodes: { b: engine('dev') }, ...network({ Ingress: true, Options: { encrypted: '' } }) },
    ],
    ['the other engine’s version is unknown', { nodes: { b: engine('dev') } }],
  ),
  table(
    find,
    [
      'an engine that loses peers shares an overlay network',
      { ...onTwoNodes('28.2.0'), ...network() },
      /EVIDENCE: Engine 28\.2\.0 runs on a\. Known Docker bug: moby\/moby#50129/,
    ],
    ['the network is a bridge', network({ Driver: 'bridge' })],
    ['all tasks are on that node', runningOn('a')],
    ['the tasks are on two other nodes', { nodes: { c: engine('28.5.2') }, ...runningOn('b', 'c') }],
  ),
  table(
    find,
    ['engine 29.0.0 has a task on a bridge', { ...onTwoNodes('29.0.0'), ...network({ Driver: 'bridge' }) }, '#51491'],
    ['the network is an overlay', network()],
    ['only the other node has a task there', runningOn('b')],
  ),
  table(
    find,
    [
      'engine 28.0.0 is part of a routing mesh in use',
      { ...onTwoNodes('28.0.0'), ...runningOn('b'), ...network({ Ingress: true }) },
      '#49536',
    ],
    ['no task uses the mesh', runningOn()],
    ['that node is down', { nodes: { a: down } }],
  ),
  table(
    find,
    [
      'engine 29.6 rejects a task whose pull is refused',
      { nodes: { a: engine('29.6.1'), b: engine('29.6.1') }, services: [app], ...startedAt(0) },
      /^warning: .*Engine 29\.6\.1 runs on a\. .*#53212/s,
    ],
    ['the engine is a later one', { nodes: { a: engine('29.7.0') } }],
    ['the image doesn’t exist', { tasks: [rejectedWith('No such image: app:2')] }],
    ['a later task runs', startedAt(200)],
  ),
  table(
    find,
    [
      'a task on engine 29.8 calls the mesh at its own node',
      {
        nodes: { a: { ...engine('29.8.0'), Status: { State: 'ready', Addr: '192.0.2.1' } } },
        ...publishing('ingress'),
        ...calling('192.0.2.1:81'),
      },
      /^note: .*#53962/s,
    ],
    ['the engine has the fix', { nodes: { a: engine('29.10.1') } }],
    ['the port is in host mode', publishing('host')],
    ['it calls another node', calling('192.0.2.2:81')],
    ['the task has stopped', calling('192.0.2.1:81', 'shutdown')],
  ),
];
