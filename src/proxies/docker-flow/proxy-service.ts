/** One service behind the proxy, as a reconfigure request describes it. */
export interface ProxyService {
  readonly serviceName: string;
  /** The request paths that lead to the service. Empty if it is matched only by domain. */
  readonly servicePath: readonly string[];
  readonly serviceDomain: readonly string[];
  readonly pathType: PathType;
  /** The port on which the service listens. */
  readonly port: number;
  /** The proxy port that leads only to this service, or 0 for any port. */
  readonly srcPort: number;
  readonly aclName: string;
  /** The host name that the proxy connects to instead of the service's name. */
  readonly outboundHostname: string;
}

type PathType = 'path_beg' | 'path' | 'path_end' | 'path_sub' | 'path_dir' | 'path_reg';

const pathTypes: readonly string[] = ['path_beg', 'path', 'path_end', 'path_sub', 'path_dir', 'path_reg'];

/** An invalid reconfigure request. The message is worded as by Docker Flow Proxy. */
export class ProxyRequestError extends Error {}

/** Matches a name that is safe to write into haproxy.cfg. */
const word = /^[A-Za-z0-9_.:-]{1,253}$/;
const plainPath = /^[\x21-\x7e]{1,1024}$/;

/** Parses a reconfigure request. Throws for any value that could change the meaning of haproxy.cfg. */
export function readService(query: ReadonlyMap<string, string>): ProxyService {
  const serviceName = query.get('serviceName') ?? '';
  if (serviceName === '') throw new ProxyRequestError('serviceName parameter is mandatory.');
  const list = (name: string) => (query.get(name) ?? '').split(',').filter((item) => item !== '');
  const number = (name: string) => {
    const text = query.get(name) ?? '';
    const value = Number(text);
    if (text !== '' && (!Number.isInteger(value) || value < 1 || value > 65_535))
      throw new ProxyRequestError(`${name} must be a port: ${text}`);
    return value;
  };
  const service: ProxyService = {
    serviceName,
    servicePath: list('servicePath'),
    serviceDomain: list('serviceDomain'),
    pathType: (query.get('pathType') || 'path_beg') as PathType,
    port: number('port'),
    srcPort: number('srcPort'),
    aclName: query.get('aclName') || serviceName,
    outboundHostname: query.get('outboundHostname') || serviceName,
  };
  if (service.port === 0)
    throw new ProxyRequestError('When MODE is set to "service" or "swarm", the port query is mandatory.');
  if (service.servicePath.length === 0 && service.serviceDomain.length === 0)
    throw new ProxyRequestError('The following queries are mandatory: serviceName and servicePath or serviceDomain.');
  if (!pathTypes.includes(service.pathType)) throw new ProxyRequestError(`pathType is not known: ${service.pathType}`);
  for (const name of [serviceName, service.aclName, service.outboundHostname, ...service.serviceDomain])
    if (!word.test(name)) throw new ProxyRequestError(`not a name: ${name}`);
  for (const path of service.servicePath)
    if (!plainPath.test(path) || /["'\\#]/.test(path)) throw new ProxyRequestError(`not a path: ${path}`);
  return service;
}

/** Returns true if a request matches the service's port, domain and path, as far as the service specifies them. */
export function matchesProxyService(service: ProxyService, port: number, host: string, path: string): boolean {
  if (service.srcPort !== 0 && service.srcPort !== port) return false;
  const name = host.split(':')[0]!.toLowerCase();
  if (service.serviceDomain.length > 0 && !service.serviceDomain.some((domain) => domain.toLowerCase() === name))
    return false;
  return (
    service.servicePath.length === 0 || service.servicePath.some((wanted) => matches(service.pathType, wanted, path))
  );
}

function matches(type: PathType, wanted: string, path: string): boolean {
  switch (type) {
    case 'path_beg':
      return path.startsWith(wanted);
    case 'path':
      return path === wanted;
    case 'path_end':
      return path.endsWith(wanted);
    case 'path_sub':
      return path.includes(wanted);
    case 'path_dir':
      return `${path}/`.includes(`/${wanted.replace(/^\/|\/$/g, '')}/`);
    case 'path_reg':
      // An untrusted regular expression could run forever, so only simple ones are evaluated. Others never match.
      return /^\^?[\w/.-]*\$?$/.test(wanted) && new RegExp(wanted.replaceAll('.', '\\.')).test(path);
  }
}
