import { describe, expect, it } from 'vitest';
import { serviceOf, swarmAt } from '../../diagnosis/testing/timeline';
import { problemsOf } from '../check/testing/problems';
import type { Holder, LocatedSymptom } from '../connection-symptom';
import { unknownName } from './unknown-name';

const networks = ['back'];
const client = (environment: object) => ({ image: 'acme/app', environment, networks });
const rows = { image: 'postgres:17', networks };
const messagesOf = (services: object, back: object, beside: object[] = []) =>
  problemsOf('unknown-name', { services, networks: { back } }, { beside }).map(({ message }) => message);

describe.each([{}, { attachable: true }, { external: true }])('on the network %j, an unused server', (back) => {
  const isOffered = (services: object) => messagesOf(services, back).some((text) => text.includes('"rows"'));
  const app = client({ DATABASE_URL: 'postgres://store/shop' });

  it.each([
    [{ DATABASE_URL: 'postgresql+asyncpg://store/shop' }, true],
    [{ DB_HOST: 'store' }, true],
    [{ DB_HOST: 'store:5432' }, true],
    [{ DB_HOST: 'store', DB_PORT: 3306 }, false],
    [{ DATABASE_URL: 'mysql://store/shop' }, false],
    [{ DATABASE_URL: 'postgres://store.example.com/shop' }, false],
    [{ API_URL: 'http://store:5432' }, false],
    [{ DB_HOST: '{{ index .Service.Labels "stack" }}_rows' }, false],
  ])('is offered for %j: %s', (environment, expected) => {
    expect(isOffered({ app: client(environment), rows })).toBe(expected);
  });

  it('isn’t offered if it has a client or a rival, or is on another network', () => {
    expect(isOffered({ app, rows, job: client({ DB_HOST: 'rows' }) })).toBe(false);
    expect(isOffered({ app, rows, more: rows })).toBe(false);
    expect(isOffered({ app, rows: { image: rows.image } })).toBe(false);
  });
});

it('a client in another stack counts only on a shared network', () => {
  const services = { app: client({ DB_HOST: 'store' }), rows };
  const other = (back: object) => ({ services: { job: client({ DB_HOST: 'rows' }) }, networks: { back } });

  expect(messagesOf(services, { external: true }, [other({ external: true })])).toEqual([]);
  expect(messagesOf(services, { external: true }, [other({})])).toEqual([expect.stringContaining('"rows"')]);
});

it('on a shared network, a short name is found on the network that only differs by a stack’s prefix', () => {
  const services = { app: client({ API_URL: 'http://api' }) };
  const other = (network: string) => ({
    services: { api: { image: 'acme/api', networks: [network] } },
    networks: { [network]: {} },
  });

  expect(messagesOf(services, { external: true }, [other('back')])).toEqual([expect.stringContaining('other0_back')]);
  expect(messagesOf(services, { external: true }, [other('inner')])).toEqual([]);
});

it('a failed lookup is blamed on the name only if no service has it', () => {
  const app = serviceOf('app');
  const store = serviceOf('store');

  const withDns = (DNSConfig: object) => serviceOf('app', { task: { ContainerSpec: { Image: 'app:2', DNSConfig } } });

  function judge(holder: Holder, client = app) {
    const symptom: LocatedSymptom = {
      answer: 'unresolved',
      client,
      holder,
      target: 'store',
      isGuess: false,
      clientNetworks: [],
      clientNodes: ['swarm-1'],
    };
    return unknownName.test?.(symptom, swarmAt(100, holder.kind === 'near' ? [app, store] : [app], []));
  }

  expect(judge({ kind: 'near', servers: [store], tasks: [], networks: [], isVirtual: true, paths: [] })).toBe(
    'ruled-out',
  );
  expect(judge({ kind: 'loopback' })).toBe('ruled-out');
  expect(judge({ kind: 'nobody' })).toHaveProperty('confirmed');
  expect(judge({ kind: 'outside' })).toHaveProperty('undecided');
  for (const settings of [{ Nameservers: ['192.0.2.53'] }, { Search: ['corp.test'] }])
    expect(judge({ kind: 'nobody' }, withDns(settings))).toHaveProperty('undecided');
});
