import { describe, expect, it } from 'vitest';
import type { ContainerSpec, PortConfig, Service } from '../../api';
import type { ServiceFacts } from '../../diagnosis/testing/timeline';
import { image, serviceOf, swarmAt, taskOf } from '../../diagnosis/testing/timeline';
import { english } from '../../formats/message';
import { provenSettings } from '../../stack/change/changed-service';
import type { Cause } from '../cause';
import { noDigest } from '../images/no-digest';
import { privateImage } from '../images/private-image';
import type { ChangeFacts } from '../on-copy';
import { hostPortInUse } from '../ports/host-port';
import { newTargetPort } from '../ports/target-port';
import { problemsOnCopy } from '../testing/change-facts';
import { earlierFailure } from './earlier-failure';
import { untriedHealthCheck } from './health-check';
import { valuesHidden } from './hidden-values';
import { nodeSettings } from './node-settings';
import { programSettings } from './program-settings';
import { imitatedPrograms } from './programs';
import { removedSettings } from './removed-settings';

const { nodes } = swarmAt(0, [], []);

/** Returns a cause's messages about a change to `app`, which runs on the only node that takes tasks. */
function doubts(cause: Cause, from: ServiceFacts | undefined, to: ServiceFacts, ofService = {}, ofChange = {}) {
  const before = from && serviceOf('app', from);
  const after: Service = serviceOf('app', to);
  const running = before ? [taskOf(before, 'running', 0, 1)] : [];
  const cluster = { nodes, tasks: running };
  const rollout = { updates: [{}], tasks: [] };
  const service = { name: 'app', image: 'app:2', before, after, wanted: after.Spec, running, rollout, starts: true };

  const services = [{ ...service, ...ofService }];
  const facts = { isTried: true, cluster, evidence: provenSettings(cluster), services, ...ofChange };
  return problemsOnCopy(facts as unknown as ChangeFacts, cause).map(({ message }) => english(message));
}

const withContainer = (more: ContainerSpec): ServiceFacts => ({ task: { ContainerSpec: { Image: 'app:2', ...more } } });
const publishing = (port: PortConfig): ServiceFacts => ({ EndpointSpec: { Ports: [port] } });
const isRevert = { isRevert: true };
const withoutSwarm = { cluster: undefined };

describe('a setting that the program may not bear', () => {
  const readOnly = withContainer({ ReadOnly: true });

  it('is doubted only if it is new', () => {
    expect(doubts(programSettings, {}, readOnly)).toHaveLength(1);
    expect(doubts(programSettings, readOnly, readOnly)).toEqual([]);
    expect(doubts(programSettings, {}, readOnly, isRevert)).toEqual([]);
    expect(doubts(programSettings, {}, {})).toEqual([]);
  });

  it('is doubted without a swarm only for an image without a description', () => {
    const undescribed = { ...withoutSwarm, undescribedImages: ['app:2'] };

    expect(doubts(programSettings, undefined, readOnly, {}, undescribed)).toHaveLength(1);
    expect(doubts(programSettings, undefined, readOnly, {}, withoutSwarm)).toEqual([]);
  });

  it('raises no doubt about the nodes', () => {
    expect(doubts(nodeSettings, {}, readOnly)).toEqual([]);
  });
});

it('a removed variable is doubted, unless the change is a revert', () => {
  const configured = withContainer({ Env: ['DB_HOST=db'] });

  expect(doubts(removedSettings, configured, {})).toHaveLength(1);
  expect(doubts(removedSettings, configured, {}, isRevert)).toEqual([]);
  expect(doubts(removedSettings, configured, configured)).toEqual([]);
});

it('a folder of the nodes is doubted where no task runs with it, but not without a swarm', () => {
  const mounting = withContainer({ Mounts: [{ Type: 'bind', Source: '/srv/rows', Target: '/data' }] });

  expect(doubts(nodeSettings, {}, mounting)).toEqual([expect.stringContaining('can start on up')]);
  expect(doubts(nodeSettings, {}, mounting, {}, { cluster: {} })).toEqual([expect.stringContaining('the nodes can')]);
  expect(doubts(nodeSettings, mounting, mounting)).toEqual([]);
  expect(doubts(nodeSettings, undefined, mounting, {}, withoutSwarm)).toEqual([]);
});

it('a health check that reads a mount is doubted, unless it passes with that mount on each node', () => {
  const reading = (Source: string) =>
    withContainer({
      Mounts: [{ Type: 'bind', Source, Target: '/data' }],
      Healthcheck: { Test: ['CMD', 'cat', '/data/ready'] },
    });

  expect(doubts(untriedHealthCheck, reading('/srv/a'), reading('/srv/a'))).toEqual([]);
  expect(doubts(untriedHealthCheck, reading('/srv/a'), reading('/srv/b'))).toHaveLength(1);
  expect(doubts(untriedHealthCheck, reading('/srv/a'), reading('/srv/a'), {}, withoutSwarm)).toHaveLength(1);
});

it('an imitated program is named if it is new to a real swarm, or has no description', () => {
  const scaled = (before: number) => ({ rollout: { updates: [], before } });

  expect(doubts(imitatedPrograms, {}, {})).toHaveLength(1);
  expect(doubts(imitatedPrograms, {}, {}, scaled(0))).toHaveLength(1);
  expect(doubts(imitatedPrograms, {}, {}, {}, { ...withoutSwarm, undescribedImages: ['app:2'] })).toHaveLength(1);
  expect(doubts(imitatedPrograms, {}, {}, scaled(1))).toEqual([]);
  expect(doubts(imitatedPrograms, {}, {}, {}, withoutSwarm)).toEqual([]);
});

it('unclear exits are doubted, unless the change is a revert', () => {
  const unclear = { hasUnclearExits: () => true };

  expect(doubts(earlierFailure, {}, {}, {}, unclear)).toEqual([expect.stringContaining('periodic job')]);
  expect(doubts(earlierFailure, {}, {}, isRevert, unclear)).toEqual([]);
  expect(doubts(earlierFailure, {}, {})).toEqual([]);
});

it.each([
  [12, /\(s11\)\.$/],
  [14, /and 2 more\.$/],
])('the hidden values of %i services are listed up to a limit', (length, ending) => {
  const hiddenValues = new Map(Array.from({ length }, (_, index) => [`s${index}`, 'KEY']));
  expect(doubts(valuesHidden, {}, {}, {}, { hiddenValues })).toEqual([expect.stringMatching(ending)]);
});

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

it('a running image without a digest is doubted for the nodes that haven’t run it', () => {
  const elsewhere = { cluster: { nodes, tasks: [] } };
  const pinned = { task: image(`app:2@sha256:${'a'.repeat(64)}`) };
  const Status = { State: 'rejected' };
  const rejected = { cluster: { nodes, tasks: [{ NodeID: 'up', Spec: image('app:2'), Status }] } };

  expect(doubts(noDigest, {}, {}, {}, elsewhere)).toHaveLength(1);
  expect(doubts(noDigest, {}, {}, {}, rejected)).toHaveLength(1);
  expect(doubts(noDigest, {}, {})).toEqual([]);
  expect(doubts(noDigest, pinned, pinned, {}, elsewhere)).toEqual([]);
  expect(doubts(noDigest, { task: image('app:1') }, {}, {}, elsewhere)).toEqual([]);
  expect(doubts(noDigest, {}, {}, { starts: false }, elsewhere)).toEqual([]);
  expect(doubts(noDigest, {}, {}, {}, { ...elsewhere, registry: new Map([['app:2', {}]]) })).toEqual([]);
});

it('a private image is doubted if new tasks need it, and the nodes get no login', () => {
  const answering = (isDenied: boolean) => ({
    registry: new Map([['app:2', { kind: 'unknown', isDenied }]]),
    logins: new Set(['app:2']),
  });

  expect(doubts(privateImage, {}, {}, {}, answering(true))).toHaveLength(1);
  expect(doubts(privateImage, {}, {}, {}, answering(false))).toEqual([]);
  expect(doubts(privateImage, {}, {}, {}, { ...answering(true), logins: new Set() })).toEqual([]);
  expect(doubts(privateImage, {}, {}, { starts: false }, answering(true))).toEqual([]);
  expect(doubts(privateImage, {}, {}, {}, { ...answering(true), withRegistryAuth: true })).toEqual([]);
});
