import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { profiles } from '../../../api';
import { cleanPath } from './clean-path';
import { decodeGo, GoTypeError } from './go-json';
import type { BodyKind } from './request-types';
import { bodyType } from './request-types';

const service = bodyType('service', profiles['20.10']);
const faultOf = (value: unknown, type = service): string | undefined => {
  try {
    decodeGo(value, type);
    return undefined;
  } catch (error) {
    return (error as Error).message;
  }
};

describe('decoding JSON as Go does', () => {
  // Each message was recorded from a real 20.10 engine.
  it.each([
    [[], 'json: cannot unmarshal array into Go value of type swarm.ServiceSpec'],
    ['x', 'json: cannot unmarshal string into Go value of type swarm.ServiceSpec'],
    [12, 'json: cannot unmarshal number into Go value of type swarm.ServiceSpec'],
    [{ Labels: { a: 1 } }, 'json: cannot unmarshal number into Go struct field ServiceSpec.Labels of type string'],
    [
      { TaskTemplate: [] },
      'json: cannot unmarshal array into Go struct field ServiceSpec.TaskTemplate of type swarm.TaskSpec',
    ],
    [
      { TaskTemplate: { ContainerSpec: { Env: 'A=1' } } },
      'json: cannot unmarshal string into Go struct field ContainerSpec.TaskTemplate.ContainerSpec.Env of type []string',
    ],
    [
      { Mode: { Replicated: { Replicas: -1 } } },
      'json: cannot unmarshal number -1 into Go struct field ReplicatedService.Mode.Replicated.Replicas of type uint64',
    ],
    [
      { Mode: { Replicated: { Replicas: 1.5 } } },
      'json: cannot unmarshal number 1.5 into Go struct field ReplicatedService.Mode.Replicated.Replicas of type uint64',
    ],
    [
      { EndpointSpec: { Ports: [{ TargetPort: 'http' }] } },
      'json: cannot unmarshal string into Go struct field PortConfig.EndpointSpec.Ports.TargetPort of type uint32',
    ],
  ])("API-10: the service spec %j is refused with Go's unmarshal error", (value, message) => {
    expect(faultOf(value)).toBe(message);
  });

  it("API-10: secret data that is not valid base64 is refused with Go's error", () => {
    const secret = bodyType('secret', profiles['20.10']);
    expect(faultOf({ Data: 'not base64!' }, secret)).toBe('illegal base64 data at input byte 3');
    expect(faultOf({ Data: 'aGk' }, secret)).toBe('illegal base64 data at input byte 0');
    expect(faultOf({ Data: 'aGk=x' }, secret)).toBe('illegal base64 data at input byte 4');
    expect(faultOf({ Data: 5 }, secret)).toBe(
      'json: cannot unmarshal number into Go struct field SecretSpec.Data of type []uint8',
    );
    expect(decodeGo({ data: 'aGk=' }, secret)).toEqual({ Data: 'aGk=' });
  });

  it('API-10: the JSON decoder accepts null, drops unknown fields, and reports the first error', () => {
    expect(decodeGo(null, service)).toEqual({});
    expect(decodeGo({ Name: null, Labels: null, Bogus: 1 }, service)).toEqual({ Labels: null });
    expect(JSON.stringify(decodeGo({ Labels: { z: '1', a: '2' } }, service))).toBe('{"Labels":{"a":"2","z":"1"}}');
    expect(faultOf({ Name: 1, Labels: 2 })).toContain('ServiceSpec.Name');
  });

  it("API-40: a container's HostPort must be a string, not a number", () => {
    const body = { HostConfig: { PortBindings: { '80/tcp': [{ HostPort: 8080 }] } } };
    expect(faultOf(body, bodyType('container', profiles['28']))).toBe(
      'json: cannot unmarshal number into Go struct field PortBinding.HostConfig.PortBindings.HostPort of type string',
    );
  });

  it("API-40: a single string is accepted as a container's Cmd, and becomes an array of one argument", () => {
    const container = bodyType('container', profiles['28']);
    expect(decodeGo({ Cmd: 'ls', Volumes: { '/x': {} } }, container)).toEqual({ Cmd: ['ls'], Volumes: { '/x': {} } });
    expect(faultOf({ Cmd: 5 }, container)).toBe(
      'json: cannot unmarshal number into Go struct field CreateRequest.Cmd of type string',
    );
  });

  it('API-40: engine 29 refuses a single string as Cmd, and uses its own Go type names in errors', () => {
    const faults = (kind: BodyKind, value: unknown) => faultOf(value, bodyType(kind, profiles['29']));
    expect(faults('container', { Cmd: 'ls' })).toBe(
      'json: cannot unmarshal string into Go struct field CreateRequest.Config.Cmd of type []string',
    );
    expect(faults('container', { ExposedPorts: [] })).toMatch(/Config.ExposedPorts of type network.PortSet$/);
    expect(faults('exec', { Tty: 1 })).toMatch(/field ExecCreateRequest.Tty of type bool$/);
    expect(faults('network', { Labels: 1 })).toMatch(/field CreateRequest.Labels of type map\[string\]string$/);
  });

  it('API-10: unmarshal errors of Go 1.27 give the full path to the mismatched field', () => {
    const faultsOf = (kind: BodyKind, ...values: unknown[]) =>
      values.map((value) => {
        try {
          return decodeGo(value, bodyType(kind, profiles['28']), true);
        } catch (error) {
          return (error as Error).message.replace('json: cannot unmarshal ', '');
        }
      });
    expect(
      faultsOf(
        'service',
        { Mode: { Replicated: { Replicas: -1 } } },
        { EndpointSpec: { Ports: [{}, { TargetPort: 'a' }] } },
        { TaskTemplate: { ContainerSpec: { Env: [1] } } },
        [],
      ),
    ).toEqual([
      'number -1 into Go struct field ServiceSpec.Mode.Replicated.Replicas of type uint64',
      'string into Go struct field ServiceSpec.EndpointSpec.Ports.1.TargetPort of type uint32',
      'number into ServiceSpec.TaskTemplate.ContainerSpec.Env.0 of type string',
      'array into Go value of type swarm.ServiceSpec',
    ]);
    expect(faultsOf('secret', { Data: '!' })).toEqual([
      'string into Go struct field SecretSpec.Data of type []uint8: illegal base64 data at input byte 0',
    ]);
    expect(faultsOf('container', { Cmd: 5 })).toEqual(['number into Go value of type string']);
  });

  it('the JSON decoder throws only GoTypeError, for any JSON value and kind of body', async () => {
    const kinds: BodyKind[] = ['service', 'node', 'swarm', 'init', 'join', 'network', 'connect', 'container', 'exec'];
    let refusals = 0;
    await fc.assert(
      fc.property(fc.jsonValue(), fc.constantFrom(...kinds), (value, kind) => {
        try {
          decodeGo(value, bodyType(kind, profiles['28']));
        } catch (error) {
          expect(error).toBeInstanceOf(GoTypeError);
          refusals++;
        }
      }),
    );
    expect(refusals).toBeGreaterThan(0);
  });
});

describe('request paths', () => {
  it('cleanPath returns a redirect target for paths with empty segments or dot segments', () => {
    expect(cleanPath('/v1.41//services?a=//b')).toBe('/v1.41/services?a=//b');
    expect(cleanPath('/v1.41/services/../nodes/')).toBe('/v1.41/nodes/');
    expect(cleanPath('/services/a..b?x=/./')).toBeUndefined();
  });
});
