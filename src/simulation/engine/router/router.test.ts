import { describe, expect, it } from 'vitest';
import { profileFor, profiles } from '../../../api';
import { DaemonError } from '../../../api/errors';
import { NetworkError } from '../../network/libnetwork';
import { StatusError } from '../../swarm/status-error';
import type { EngineRequest, Route } from '../http';
import { EngineError } from '../http';
import { parseJson, readJson } from './body';
import { toHttpError } from './errors';
import { checkFilterKeys, isTrue, matchLabels, parseFilters } from './filters';
import { Router } from './router';
import { splitPath, versionRefusal } from './version';

const route = (method: string, path: string): Route<unknown> => ({
  method,
  path,
  writes: false,
  handle: () => ({ status: 200, headers: {}, text: path }),
});

describe('Router', () => {
  const router = new Router([
    route('GET', '/services'),
    route('POST', '/services/create'),
    route('GET', '/services/{id}'),
    route('POST', '/services/{id}/update'),
    route('GET', '/images/{name*}/json'),
  ]);

  it('the router matches routes in order, and extracts path parameters', () => {
    expect(router.match('POST', '/services/create')?.route.path).toBe('/services/create');
    expect(router.match('GET', '/services/a%2Fb')?.params).toEqual({ id: 'a/b' });
    expect(router.match('GET', '/images/vfarcic/go-demo/json')?.params).toEqual({ name: 'vfarcic/go-demo' });
    expect(router.match('POST', '/services/x/update')?.params).toEqual({ id: 'x' });
  });

  it('API-1: the router matches no route for a wrong method, and does not treat HEAD as GET', () => {
    expect(router.match('DELETE', '/services')).toBeUndefined();
    expect(router.match('GET', '/services/x/y')).toBeUndefined();
    expect(router.match('HEAD', '/services')).toBeUndefined();
    expect(router.match('GET', '/services/%zz')).toBeUndefined();
  });
});

describe('API versions', () => {
  it('API-1: the version prefix of a request path is optional', () => {
    expect(splitPath('/v1.41/services?a=b')).toEqual({ version: '1.41', path: '/services', query: 'a=b' });
    expect(splitPath('/services')).toEqual({ path: '/services', query: '' });
    expect(splitPath('/volumes/x')).toEqual({ path: '/volumes/x', query: '' });
  });

  it('profileFor picks the engine profile that imitates a given Docker version', () => {
    expect(['19.03.5', '27.1.0', '28.5.2', '29.0.1', '30.0.0'].map(profileFor)).toEqual([
      '20.10',
      '28',
      '28',
      '29',
      '29',
    ]);
  });

  it('API-3: an API version out of range is refused with a message that names the limit', () => {
    expect(versionRefusal('1.52', profiles['28'])).toBe(
      'client version 1.52 is too new. Maximum supported API version is 1.51',
    );
    expect(versionRefusal('1.11', profiles['20.10'])).toBe(
      'client version 1.11 is too old. Minimum supported API version is 1.12, please upgrade your client to a newer version',
    );
    expect(versionRefusal('1.9', profiles['28'])).toContain('too old');
    expect(versionRefusal('1.24', profiles['28'])).toBeUndefined();
    expect(versionRefusal('1.39', profiles['29'])).toContain('Minimum supported API version is 1.40');
    expect(versionRefusal('1.55', profiles['29'])).toBeUndefined();
  });
});

describe('request bodies', () => {
  const bytes = (text: string, type = 'application/json'): EngineRequest => ({
    method: 'POST',
    path: '/x',
    headers: { 'content-type': type },
    body: new TextEncoder().encode(text),
  });
  const messageOf = (run: () => unknown): string => {
    try {
      run();
    } catch (error) {
      return (error as Error).message;
    }
    return 'nothing was thrown';
  };

  it("API-10: malformed JSON is refused with Go's error messages", () => {
    expect(messageOf(() => readJson(bytes('{bad'), profiles['28']))).toBe(
      "invalid JSON: invalid character 'b' looking for beginning of object key string",
    );
    expect(messageOf(() => readJson(bytes('{bad'), profiles['20.10']))).toBe(
      "invalid character 'b' looking for beginning of object key string",
    );
    expect(messageOf(() => readJson(bytes('{"a":1'), profiles['28']))).toBe('invalid JSON: unexpected EOF');
    expect(messageOf(() => readJson(bytes('{"a" 1}'), profiles['28']))).toBe(
      "invalid JSON: invalid character '1' after object key",
    );
    expect(messageOf(() => readJson(bytes('[1 2]'), profiles['28']))).toBe(
      "invalid JSON: invalid character '2' after array element",
    );
    expect(messageOf(() => readJson(bytes('tru!'), profiles['28']))).toBe(
      "invalid JSON: invalid character '!' in literal true (expecting 'e')",
    );
  });

  it('API-10: readJson treats trailing data, wrong content types and empty bodies as each engine does', () => {
    expect(messageOf(() => readJson(bytes('{} {}'), profiles['28']))).toBe('unexpected content after JSON');
    expect(readJson(bytes('{"Name":"a"} trailing'), profiles['20.10'])).toEqual({ Name: 'a' });
    expect(messageOf(() => readJson(bytes('{}', 'text/plain'), profiles['28']))).toBe(
      "unsupported Content-Type header (text/plain): must be 'application/json'",
    );
    expect(readJson(bytes(''), profiles['28'])).toEqual({});
    expect(messageOf(() => readJson(bytes(''), profiles['20.10']))).toBe('got EOF while reading request body');
  });

  it('readJson returns a body object from the same process unchanged', () => {
    const value = { Name: 'a' };
    expect(readJson({ method: 'POST', path: '/', body: value }, profiles['28'])).toBe(value);
  });

  it('API-10: for a known body type, field names match in any case and unknown fields are dropped', () => {
    const text = '{"name":"a","labels":{"role":"x"},"taskTemplate":{"containerspec":{"image":"i","tty":true}},"x":1}';
    const read = { Name: 'a', Labels: { role: 'x' }, TaskTemplate: { ContainerSpec: { Image: 'i', TTY: true } } };
    expect(readJson(bytes(text), profiles['28'], 'service')).toEqual(read);
    expect(parseJson('{"UnknownField":1}')).toEqual({ UnknownField: 1 });
  });

  it("API-10: wrongly typed fields are refused, and 20.10's swarm routes accept any Content-Type", () => {
    expect(messageOf(() => readJson(bytes('{"Name":5}'), profiles['20.10'], 'service'))).toBe(
      'json: cannot unmarshal number into Go struct field ServiceSpec.Name of type string',
    );
    expect(messageOf(() => readJson(bytes('{"Name":5}'), profiles['28'], 'network'))).toBe(
      'invalid JSON: json: cannot unmarshal number into Go struct field CreateRequest.Name of type string',
    );
    expect(readJson(bytes('null', 'text/plain'), profiles['20.10'], 'service')).toEqual({});
    expect(() => readJson(bytes('{}', 'text/plain'), profiles['20.10'], 'volume')).toThrow('must be');
  });
});

describe('query filters', () => {
  const query = (filters: unknown) => new URLSearchParams({ filters: JSON.stringify(filters) });

  it('API-11: filter values are accepted both as an object and as an array', () => {
    expect(parseFilters(query({ label: { 'a=b': true, c: false } }), profiles['28']).get('label')).toEqual([
      'a=b',
      'c',
    ]);
    expect(parseFilters(query({ label: ['a=b'] }), profiles['28']).get('label')).toEqual(['a=b']);
    expect(() => parseFilters(new URLSearchParams({ filters: '{' }), profiles['28'])).toThrow(EngineError);
  });

  it("API-11: a malformed filter is refused, in 20.10 with Go's message and the route's status code", () => {
    const refused = (value: unknown, profile: '20.10' | '28', status?: number): unknown => {
      try {
        return parseFilters(query(value), profiles[profile], status);
      } catch (error) {
        return toHttpError(error);
      }
    };
    expect(refused([], '28')).toEqual({ status: 400, message: 'invalid filter' });
    expect(refused({ name: 'x' }, '20.10')).toEqual({
      status: 500,
      message: 'json: cannot unmarshal string into Go value of type map[string]bool',
    });
    expect(refused([], '20.10', 400)).toEqual({
      status: 400,
      message: 'json: cannot unmarshal array into Go value of type map[string]map[string]bool',
    });
  });

  it('API-8: an error response uses the wording of the imitated engine version', () => {
    const error = new DaemonError('invalid', 'now', 'before');
    expect(toHttpError(error, '20.10')).toEqual({ status: 400, message: 'before' });
    expect(toHttpError(error, '28')).toEqual({ status: 400, message: 'now' });
  });

  it('API-11: unknown filter keys are refused', () => {
    expect(() => checkFilterKeys(parseFilters(query({ x: ['1'] }), profiles['28']), ['name'], false)).toThrow(
      "invalid filter 'x'",
    );
    expect(() => checkFilterKeys(parseFilters(query({ x: ['1'] }), profiles['28']), ['name'], true)).toThrow(
      "Invalid filter 'x'",
    );
  });

  it('API-22: a label filter matches only if all of its labels are present', () => {
    const filters = parseFilters(query({ label: ['a=b', 'c'] }), profiles['28']);
    expect(matchLabels(filters, 'label', { a: 'b', c: '' })).toBe(true);
    expect(matchLabels(filters, 'label', { a: 'b' })).toBe(false);
    expect(matchLabels(filters, 'label', { a: 'x', c: '' })).toBe(false);
  });

  it('a boolean query parameter is true unless it is missing or a word such as "false"', () => {
    expect(isTrue('bogus')).toBe(true);
    expect(isTrue('1')).toBe(true);
    expect(isTrue('False')).toBe(false);
    expect(isTrue(null)).toBe(false);
  });
});

describe('error responses', () => {
  it('API-8, API-9: errors map to their HTTP status, and gRPC errors keep their "rpc error" prefix', () => {
    expect(toHttpError(new StatusError('AlreadyExists', 'x'))).toEqual({
      status: 409,
      message: 'rpc error: code = AlreadyExists desc = x',
    });
    expect(toHttpError(new StatusError('FailedPrecondition', 'x')).status).toBe(400);
    expect(toHttpError(new StatusError('Unknown', 'x')).status).toBe(500);
    expect(toHttpError(new NetworkError('forbidden', 'no'))).toEqual({ status: 403, message: 'no' });
    expect(toHttpError(new EngineError(503, 'a'))).toEqual({ status: 503, message: 'a' });
    expect(toHttpError(new Error('x')).status).toBe(500);
  });
});
