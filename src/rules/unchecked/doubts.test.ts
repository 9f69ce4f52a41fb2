import { expect, it } from 'vitest';
import type { PortConfig } from '../../api';
import type { ServiceFacts } from '../../diagnosis/testing/timeline';
import { swarmAt } from '../../diagnosis/testing/timeline';
import type { Cause } from '../cause';
import { hostPortInUse } from '../ports/host-port';
import { newTargetPort } from '../ports/target-port';
import { onChange, withContainer } from './testing/service-change';

const { nodes } = swarmAt(0, [], []);

const doubts = (cause: Cause, from: ServiceFacts, to: ServiceFacts, service = {}, change = {}) =>
  onChange(cause)({ from, to, service, change });
const publishing = (port: PortConfig): ServiceFacts => ({ EndpointSpec: { Ports: [port] } });

it('a host port is doubted unless the service holds it, or the manager shows its ports', () => {
  const port = { TargetPort: 80, PublishedPort: 80, PublishMode: 'host' } as const;
  const onManager = { cluster: { nodes, manager: { nodeID: 'up', ports: [] } } };

  expect(doubts(hostPortInUse, {}, publishing(port))).toEqual([expect.stringContaining('free on up')]);
  expect(doubts(hostPortInUse, publishing(port), publishing(port))).toEqual([]);
  expect(doubts(hostPortInUse, {}, publishing(port), {}, onManager)).toEqual([]);
  expect(doubts(hostPortInUse, {}, publishing({ ...port, PublishMode: 'ingress' }))).toEqual([]);
  expect(doubts(hostPortInUse, {}, publishing({ TargetPort: 80, PublishMode: 'host' }))).toEqual([]);
});

it('a new target port is doubted for an unknown program whose settings don’t mention it', () => {
  const old = publishing({ PublishedPort: 80, TargetPort: 3000 });
  const moved = publishing({ PublishedPort: 80, TargetPort: 4000 });
  const unknown = { undescribedImages: ['app:2'] };

  expect(doubts(newTargetPort, old, moved, {}, unknown)).toHaveLength(1);
  expect(doubts(newTargetPort, old, moved)).toEqual([]);
  expect(doubts(newTargetPort, old, old, {}, unknown)).toEqual([]);
  expect(doubts(newTargetPort, old, { ...moved, ...withContainer({ Env: ['PORT=4000'] }) }, {}, unknown)).toEqual([]);
});
