import { goQuote } from '../../formats/template/literals';
import { defaultHost } from './paths';

/**
 * Parses a `-H` or DOCKER_HOST value into an engine address. A bare host means TCP on port 2375. Returns undefined for
 * an empty value, which means the default engine. Throws with Docker's error message.
 */
export function parseHost(text: string): string | undefined {
  const address = text.trim();
  if (address === '') return undefined;
  const [, kind = 'tcp', rest = ''] = /^(?:(.*?):\/\/)?(.*)$/s.exec(address) ?? [];
  switch (kind) {
    case 'tcp':
      return tcpAddress(rest);
    case 'unix':
      return rest === '' ? defaultHost : address;
    case 'npipe':
      return rest === '' ? 'npipe:////./pipe/docker_engine' : address;
    case 'ssh':
      if (!/^([^@/]*@)?[^@/:]/.test(rest)) {
        throw new Error('ssh host connection is not valid: invalid SSH URL: hostname is empty');
      }
      return address;
    default:
      throw new Error(endpoint(`invalid bind address format: ${address}`));
  }
}

const endpoint = (why: string) => `unable to resolve docker endpoint: ${why}`;

function tcpAddress(address: string): string {
  const [, host = '', path = ''] = /^([^/]*)(.*)$/s.exec(address) ?? [];
  const [, name = '', port = ''] = /^(\[[^\]]*\]|[^:]*)(?::([^:]*))?$/.exec(host) ?? [undefined, `[${host}]`];
  if (!/^\d*$/.test(port)) {
    throw new Error(endpoint(`parse ${goQuote(`tcp://${address}`)}: invalid port ${goQuote(`:${port}`)} after host`));
  }
  return `tcp://${name || 'localhost'}:${port || '2375'}${path}`;
}
