import type { LabFaultRequest, LabPlane } from '../../../api';
import { addressPlaces } from '../../../api';
import { EngineError } from '../http';

/** Resolves the nodes and containers that a fault request names. Both methods throw 404 for unknown names. */
export interface FaultTargets {
  node(reference: string): string;
  container(reference: string): string;
}

function engine(how: unknown): { readonly engine?: 'stopped' | 'killed' } {
  if (how === undefined) return {};
  if (how === 'stopped' || how === 'killed') return { engine: how };
  throw new EngineError(400, 'engine must be stopped or killed; leave it out for a machine without power');
}

const planes: readonly unknown[] = ['control', 'gossip', 'data', 'esp'];

type RequestFields = Readonly<Record<string, unknown>>;

/** Validates a fault request and resolves its names. Throws 400 if it is invalid. */
export function checkFault(request: unknown, names: FaultTargets): LabFaultRequest {
  const given: RequestFields = typeof request === 'object' && request !== null ? (request as RequestFields) : {};
  const node = () => names.node(text(given, 'node'));
  const scope = () => ({
    node: node(),
    ...(given.from !== undefined && { from: [given.from].flat().map((name) => names.node(String(name))) }),
    ...(given.by !== undefined && { by: text(given, 'by') }),
  });
  switch (given.kind) {
    case 'node down':
      return { kind: 'node down', node: node(), ...engine(given.engine) };
    case 'cut':
      return {
        kind: 'cut',
        ...scope(),
        ...plane(given),
        ...(given.lasts === true && { lasts: true }),
        ...(given.port !== undefined && { port: readNumberField(given, 'port', 1, 65_535) }),
      };
    case 'large packets': {
      const { way } = given;
      if (way !== undefined && way !== 'in' && way !== 'out')
        throw new EngineError(400, 'way must be in or out; leave it out for both');
      return {
        kind: 'large packets',
        ...scope(),
        largest: Math.floor(readNumberField(given, 'largest', 200, 65_535)),
        ...(way && { way }),
      };
    }
    case 'wrong address': {
      const place = addressPlaces.find((known) => known === given.place);
      if (!place) throw new EngineError(400, `place must be one of ${addressPlaces.join(', ')}`);
      return { kind: 'wrong address', node: node(), place };
    }
    case 'checksum offload':
    case 'no ipvs':
      return { kind: given.kind, node: node() };
    case 'stale record':
      return {
        kind: 'stale record',
        container: names.container(text(given, 'container')),
        ...(given.node !== undefined && { node: node() }),
      };
    case 'partition':
      return { kind: 'partition', groups: groups(given.groups, names), ...plane(given) };
    case 'packet loss': {
      const where = plane(given).plane;
      if (where !== undefined && where !== 'gossip' && where !== 'data')
        throw new EngineError(400, 'the plane of packet loss must be gossip or data; leave it out for both');
      return {
        kind: 'packet loss',
        percent: readNumberField(given, 'percent', 1, 99),
        ...(given.node === undefined ? {} : { node: node() }),
        ...(where === undefined ? {} : { plane: where }),
      };
    }
    case 'slow node':
      return { kind: 'slow node', node: node(), factor: readNumberField(given, 'factor', 1, 1000) };
    case 'slow pulls':
      return { kind: 'slow pulls', factor: readNumberField(given, 'factor', 1, 1000) };
    case 'failing pull':
      return {
        kind: 'failing pull',
        image: text(given, 'image'),
        ...(given.message === undefined ? {} : { message: text(given, 'message') }),
      };
    case 'crash':
      return {
        kind: 'crash',
        container: names.container(text(given, 'container')),
        exitCode: given.exitCode === undefined ? 1 : readNumberField(given, 'exitCode', 0, 255),
      };
    case 'unhealthy':
      return { kind: 'unhealthy', container: names.container(text(given, 'container')) };
    case 'upstream dns down':
    case 'registry down':
    case 'key-value store down':
      return { kind: given.kind };
    default:
      throw new EngineError(400, `unknown fault: ${JSON.stringify(given.kind ?? null)}`);
  }
}

function text(given: RequestFields, name: string): string {
  const value = given[name];
  if (typeof value !== 'string' || value === '') throw new EngineError(400, `${name} must be a non-empty string`);
  return value;
}

export function readNumberField(given: RequestFields, name: string, least: number, most: number): number {
  const value = given[name];
  if (typeof value !== 'number' || !(value >= least && value <= most))
    throw new EngineError(400, `${name} must be a number from ${least} to ${most}`);
  return value;
}

function plane(given: RequestFields): { readonly plane?: LabPlane } {
  if (given.plane === undefined) return {};
  if (!planes.includes(given.plane)) throw new EngineError(400, `plane must be one of ${planes.join(', ')}`);
  return { plane: given.plane as LabPlane };
}

function groups(value: unknown, names: FaultTargets): readonly (readonly string[])[] {
  if (!Array.isArray(value) || value.length === 0 || !value.every(Array.isArray))
    throw new EngineError(400, 'groups must be a list of lists of nodes');
  return value.map((group: readonly unknown[]) => group.map((name) => names.node(String(name))));
}
