import { expect, it } from 'vitest';
import type { Mount } from '../../api';
import type { ServiceFacts } from '../../diagnosis/testing/timeline';
import { serviceOf } from '../../diagnosis/testing/timeline';
import { english } from '../../formats/message';
import type { TrialService } from '../../stack/change/changed-service';
import { findRoutedUpdates } from './next-step';

function stepsFor(facts: ServiceFacts, more: object = {}, isNew = false) {
  const before = serviceOf('app', facts);
  const rollout = { updates: [{}], lowest: 0, delays: {}, ...more };
  const service = { name: 'app', before: isNew ? undefined : before, wanted: before.Spec, running: [], rollout };
  const services = [service as unknown as TrialService];

  return [...findRoutedUpdates({ isTried: true, services, routed: new Set(['app']) })].map(
    ({ step }) => step && english(step),
  );
}

const startFirst = [expect.stringContaining('start-first')];
const hostPort = (PublishedPort?: number): ServiceFacts => ({
  EndpointSpec: { Ports: [{ TargetPort: 80, PublishMode: 'host', PublishedPort }] },
});
const onSharedStorage = (Image: string, Target: string): ServiceFacts => {
  const VolumeOptions = { DriverConfig: { Name: 'local', Options: { type: 'nfs' } } };
  const mount: Mount = { Type: 'volume', Source: 'rows', Target, VolumeOptions };
  return { task: { ContainerSpec: { Image, Mounts: [mount] } } };
};

it('advises start-first only if two tasks can run side by side', () => {
  expect(stepsFor({})).toEqual(startFirst);
  expect(stepsFor(hostPort())).toEqual(startFirst);
  expect(stepsFor(onSharedStorage('shop:1', '/uploads'))).toEqual(startFirst);
  expect(stepsFor(hostPort(80))).toEqual([undefined]);
  expect(stepsFor(onSharedStorage('postgres:17', '/var/lib/postgresql/data'))).toEqual([undefined]);
});

it('advises nothing for a job, a new service, or a change that replaces no task', () => {
  expect(stepsFor({}, { isJob: true })).toEqual([]);
  expect(stepsFor({}, {}, true)).toEqual([undefined]);
  expect(stepsFor({}, { updates: [] })).toEqual([undefined]);
});

it('advises a health check only if a task serves all the time', () => {
  const delays = { lacksHealthCheck: true };

  expect(stepsFor({}, { lowest: 1, delays })).toEqual([expect.stringContaining('a health check')]);
  expect(stepsFor({}, { lowest: 1 })).toEqual([undefined]);
  expect(stepsFor(hostPort(80), { delays })).toEqual([undefined]);
});
