import { stackLabel } from '../../stack';
import type { Example } from '../check/testing/example';
import { services } from '../check/testing/example';
import { inSwarm } from '../networks/testing/finders';
import type { SwarmInput } from '../networks/testing/swarm';
import { buildSwarm, swarmWith } from '../networks/testing/swarm';
import { inFiles } from '../testing/finders';
import { table } from '../testing/table';
import { ambiguousName } from './ambiguous-name';
import { db, externalDefault, stackOnEdge, stackWith, web } from './testing/stacks';

export const examples: readonly Example[] = [
  {
    bad: `${services('db: {image: x, networks: [shared]}')}networks: {shared: {external: true}}`,
    marks: 'db',
    fine: `${services('db: {image: x, networks: [default, own]}')}networks: {own: {}}`,
    cluster: `services:
  - {name: shop_db, stack: shop, networks: [shared]}
  - {name: shop_web, stack: shop, networks: [shared]}
networks: [shared]`,
  },
];

const client = { image: 'shop', environment: { DB_HOST: 'db' } };
const unused = { environment: undefined };
const rival = { db: { image: 'acme/db' } };
const withAlias = (alias: string) => ({ image: 'acme/db', networks: { default: { aliases: [alias] } } });
const unknownEdge = { networks: { default: { external: true, name: '$EDGE' } } };

function runningClient(stack: string, host = 'db') {
  const TaskTemplate = { ContainerSpec: { Env: [`DB_HOST=${host}`] }, Networks: [{ Target: 'edge' }] };
  return { ID: stack, Spec: { Name: `${stack}_job`, Labels: { [stackLabel]: stack }, TaskTemplate } };
}
const running = (...services: object[]) => ({ ...web(unused), cluster: { networks: ['edge'], services } });

const ofStack = (stack: string) => ({ Labels: { [stackLabel]: stack }, networks: { back: ['db'] } });
const twoStacks = swarmWith({ services: { db: ofStack('shop'), blog_db: ofStack('blog') } });

/** Returns the levels in the full report. `failed` is the host of a tried connection that has this cause. */
function judgeInReport({ failed, ...input }: SwarmInput & { readonly failed?: string }): string[] {
  const { code } = ambiguousName;
  const swarm = buildSwarm(input);
  const tried = failed ? [{ kind: 'broken', code, service: 'app', host: failed }] : [];
  const scope = { services: [], tried, proxies: { containers: [], services: [] }, failures: new Map() };

  return ambiguousName.inSwarm!(swarm, scope).map(
    (sign) => ambiguousName.reconsider!({ ...sign, code }, swarm, scope).level,
  );
}

export const tables = [
  table(
    inFiles(ambiguousName),
    [
      'an alias is the name of another service, which a client calls',
      stackWith({ web: client, ...rival, copy: withAlias('db') }),
      /^harm.*Another service/s,
    ],
    ['no client calls it', web(unused), /^note/],
    ['the alias is unique', stackWith({ copy: withAlias('spare') })],
    ['the alias is the service’s own name', stackWith({ copy: withAlias('copy') })],
    ['the other service is on another network', db({ networks: ['back'] }, { networks: { back: {} } })],
  ),
  table(
    inFiles(ambiguousName),
    [
      'two stacks have a name on an external network, which a client calls',
      { ...stackWith({ web: client, ...rival }, externalDefault), beside: [stackOnEdge(rival)] },
      'harm at db: On the network "edge"',
    ],
    ['the other stack has other names', { beside: [stackOnEdge({ store: rival.db })] }],
    ['the other stack is on its own network', { beside: [{ services: rival }] }],
    [
      'the stack creates the network under that name',
      stackWith({}, { networks: { default: { external: undefined } } }),
      'harm at db',
    ],
    [
      'the network is the stack’s own, so that the other stack gets the report',
      {
        ...stackWith({}, { networks: undefined }),
        beside: [{ services: rival, networks: { default: { external: true, name: 'shop_default' } } }],
      },
    ],
    ['a variable names the network', { ...stackWith({}, unknownEdge), beside: [{ services: rival, ...unknownEdge }] }],
    [
      'a variable holds the shared alias',
      { ...db(withAlias('$NAME')), beside: [stackOnEdge({ store: withAlias('$NAME') })] },
    ],
    ['no client calls it', web(unused), 'note at db'],
    [
      'a client in the other stack calls it',
      { ...web(unused), beside: [stackOnEdge({ ...rival, job: client })] },
      'harm at db',
    ],
    [
      'that client is on another network',
      { ...web(unused), beside: [stackOnEdge(rival), { services: { job: client } }] },
      'note at db',
    ],
    ['a running service calls it', running(runningClient('blog')), 'harm at db'],
    ['that service calls another name', running(runningClient('blog', 'cache')), 'note at db'],
    ['the file replaces that service', running(runningClient('shop'), runningClient('blog', 'cache')), 'note at db'],
  ),
  table(
    inSwarm(ambiguousName),
    ['services of two stacks have one name on a network', twoStacks, /^harm.*blog_db, db/],
    ['they belong to one stack', { services: { blog_db: ofStack('shop') } }],
    ['one has no replicas', { services: { blog_db: { replicas: 0 } } }],
    ['one is a job', { services: { blog_db: { Mode: { ReplicatedJob: {} } } } }],
    ['the network is no overlay', { networks: { back: { Driver: 'macvlan' } } }],
  ),
  table(
    judgeInReport,
    ['a tried connection uses a name of two stacks', { ...twoStacks, failed: 'db' }, 'harm'],
    ['it uses another name', { failed: 'cache' }, 'note'],
    [
      'only a setting uses the name',
      { failed: undefined, services: { app: { container: { Env: ['DB_HOST=db'] } } } },
      'harm',
    ],
  ),
];
