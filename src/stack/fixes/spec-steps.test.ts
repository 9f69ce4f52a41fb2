import { describe, expect, it } from 'vitest';
import type { ContainerSpec, ServiceSpec } from '../../api';
import { inCommand, inFile, inLabel, inVariable } from '../../formats/place';
import type { ConnectionStep } from '../../problems/fix';
import { serviceOn } from '../../trials/repair/testing/specs';
import { specWithStep } from './spec-steps';

const service = 's_web';
const updated = (spec: ServiceSpec, step: ConnectionStep) =>
  specWithStep(spec, step, (name) => (name === 'gone' ? undefined : name));
const specWith = (container: ContainerSpec, labels = {}) => serviceOn(service, ['publik'], labels, container).Spec;

describe('a running service joins a network', () => {
  const step = { kind: 'network', service, network: 'public' } as const;

  it("with its short name if it is a stack's, and keeps its other networks", () => {
    expect(updated(specWith({}), step)?.TaskTemplate.Networks).toEqual([
      { Target: 'publik' },
      { Target: 'public', Aliases: ['web'] },
    ]);
    expect(updated(serviceOn('web', []).Spec, step)?.TaskTemplate.Networks).toEqual([{ Target: 'public' }]);
  });

  it('and leaves the misspelt one', () => {
    const spec = updated(specWith({}), { ...step, replaces: 'publik' });
    expect(spec?.TaskTemplate.Networks).toMatchObject([{ Target: 'public' }]);
  });

  it.each(['publik', 'gone'])("but not %s, which it has already or which doesn't exist", (network) => {
    expect(updated(specWith({}), { ...step, network })).toBeUndefined();
  });
});

describe('a correction of a running service', () => {
  const port = { kind: 'port', service, host: 'db', from: '81', to: '80' } as const;

  it('keeps the command apart from its arguments', () => {
    const containerAfter = (container: ContainerSpec) =>
      updated(specWith(container), { ...port, place: inCommand })?.TaskTemplate.ContainerSpec;

    expect(containerAfter({ Command: ['wait', 'db:81'], Args: ['-t', '81'] })).toMatchObject({
      Command: ['wait', 'db:80'],
      Args: ['-t', '81'],
    });
    expect(containerAfter({ Args: ['db:81'] })).toEqual({ Image: 'acme/app', Args: ['db:80'] });
    expect(containerAfter({ Command: ['db:81'] })).toEqual({ Image: 'acme/app', Command: ['db:80'] });
  });

  it('changes only the label that it names', () => {
    const spec = updated(specWith({}, { a: '81', b: '81' }), { ...port, place: inLabel('a') });
    expect(spec?.Labels).toMatchObject({ a: '80', b: '81' });
  });

  it('changes only the wrong one of its published ports', () => {
    const spec = { ...specWith({}), EndpointSpec: { Ports: [{ TargetPort: 81 }, { TargetPort: 443 }] } };
    expect(updated(spec, { ...port, place: { kind: 'ports' } })?.EndpointSpec?.Ports).toEqual([
      { TargetPort: 80 },
      { TargetPort: 443 },
    ]);
  });

  it("leaves another server's port alone", () => {
    const spec = specWith({ Env: ['DB_HOST=db', 'CACHE_PORT=81', 'DB_TIMEOUT=81'] });
    expect(updated(spec, { ...port, place: inVariable('DB_HOST') })).toBeUndefined();
  });

  it.each([inVariable('DB_HOST'), inCommand, inLabel('a'), inFile('/app.conf'), { kind: 'ports' } as const])(
    "is refused if the spec's $kind lacks the address",
    (place) => {
      expect(updated(specWith({}), { ...port, place })).toBeUndefined();
    },
  );
});
