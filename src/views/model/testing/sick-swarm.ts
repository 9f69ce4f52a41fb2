// A large swarm with unhealthy services, for checking the views. The UI tests load this file directly, so it imports
// only types.
import type { ServiceSpec, TaskSpec } from '../../../api';
import type { TransportRequest, TransportResponse } from '../../../client/transport';

/** The services of each stack, as `name[*replicas][:published port]`. `*all` is a global service. */
const stacks = {
  analytics: 'collector*3 dashboard:3001 db etl queue reports scheduler warehouse',
  auth: 'api*2 cache db ldap mailer sessions*2 web*2:8443',
  blog: 'cache comments db media search web*2:8081',
  ci: 'artifacts cache db registry:5000 runner*4 server:8082 webhooks',
  edge: 'certs errors limiter*2 proxy*3:80 redirects static*2 waf*2',
  mail: 'antispam db imap*2 queue smtp*2:2525 web webhooks',
  monitoring: 'agent*all alerts cadvisor*all exporter*all grafana:3000 logs prometheus:9090 uptime',
  shop: 'api*3 cache cart*2 catalog*2 checkout*2 db payments*2 search web*4:8080 worker*3',
};

const images: Record<string, string> = { db: 'postgres:16', cache: 'redis:7', queue: 'redis:7' };

/** The sick services, with the reason of each. */
export const sickServices = {
  analytics_warehouse: 'pending: it reserves more memory than any node has',
  blog_search: 'its image is missing',
  ci_artifacts: 'pending: no node has the label disk=ssd',
  mail_db: 'pending: it is bound to the dead node swarm-5',
  mail_smtp: 'its health check fails',
  monitoring_agent: 'global, and rejected on every node: a bind path is missing',
  shop_checkout: 'its update is paused',
  shop_payments: 'crashes with "FATAL: DATABASE_URL is not set"',
};

const script = (text: string) => ({ Command: ['sh', '-c', text] });

/** Overrides of task templates that make some test services unhealthy or unusual. */
const templates: Record<string, TaskSpec> = {
  analytics_warehouse: { Resources: { Reservations: { MemoryBytes: 64 * 2 ** 30 } } },
  ci_artifacts: { Placement: { Constraints: ['node.labels.disk==ssd'] } },
  mail_db: { Placement: { Constraints: ['node.hostname==swarm-5'] } },
  shop_db: { Placement: { Constraints: ['node.hostname==swarm-2'] } },
};
const containers: Record<string, Partial<TaskSpec['ContainerSpec']>> = {
  mail_smtp: { Healthcheck: { Test: ['CMD', 'false'], Interval: 5e9, Retries: 2 } },
  monitoring_agent: { Mounts: [{ Type: 'bind', Source: '/var/lib/agent', Target: '/data' }] },
  shop_payments: script('echo starting; echo "FATAL: DATABASE_URL is not set"; exit 3'),
};

function specOf(stack: string, entry: string): ServiceSpec {
  const [, short = '', replicas = '1', port] = /^(\w+)(?:\*(\w+))?(?::(\d+))?$/.exec(entry) ?? [];
  const Name = `${stack}_${short}`;
  const Labels = { 'com.docker.stack.namespace': stack };
  const networks = [`${stack}_default`, ...(short === 'web' ? ['edge_default'] : [])];
  return {
    Name,
    Labels,
    Mode: replicas === 'all' ? { Global: {} } : { Replicated: { Replicas: Number(replicas) } },
    TaskTemplate: {
      ContainerSpec: {
        Labels,
        Image: images[short] ?? `registry.example.com:5000/${stack}/${short}:1.4`,
        ...(short === 'db' && { Env: ['POSTGRES_PASSWORD=example'] }),
        ...(!images[short] && script('echo ready; sleep 999999')),
        ...containers[Name],
      },
      Networks: networks.map((Target, index) => ({ Target, ...(index === 0 && { Aliases: [short] }) })),
      ...templates[Name],
    },
    UpdateConfig: { Parallelism: 1 },
    EndpointSpec: {
      Mode: short === 'worker' ? 'dnsrr' : 'vip',
      ...(port && { Ports: [{ TargetPort: 80, PublishedPort: Number(port) }] }),
    },
  };
}

/**
 * Turns a new simulated swarm of three nodes into one with five nodes and 60 services in 8 stacks. The node swarm-5 is dead, and
 * `sickServices` are sick. `send` reaches a manager, as a transport's `request` does.
 */
export async function makeSickSwarm(send: (request: TransportRequest) => Promise<TransportResponse>): Promise<void> {
  const call = async (method: TransportRequest['method'], path: string, body?: unknown) => {
    const answer = await send({ method, path, body });
    if (answer.status >= 400) throw new Error(`${path}: ${JSON.stringify(answer.body)}`);
    return answer.body;
  };
  const pass = (seconds: number) => call('POST', '/lab/clock/step', { milliseconds: seconds * 1_000 });

  for (const name of ['swarm-4', 'swarm-5']) await call('POST', '/lab/nodes', { name });
  await call('POST', '/lab/faults', { kind: 'failing pull', image: 'registry.example.com:5000/blog/search:1.4' });
  await pass(10);
  for (const stack of Object.keys(stacks)) {
    const Labels = { 'com.docker.stack.namespace': stack };
    await call('POST', '/networks/create', { Name: `${stack}_default`, Driver: 'overlay', Labels });
  }
  for (const [stack, entries] of Object.entries(stacks))
    for (const entry of entries.split(' ')) await call('POST', '/services/create', specOf(stack, entry));
  await pass(90);

  const { Version, Spec } = (await call('GET', '/services/shop_checkout')) as {
    Version: { Index: number };
    Spec: ServiceSpec;
  };
  const ContainerSpec = {
    ...Spec.TaskTemplate.ContainerSpec,
    Image: 'registry.example.com:5000/shop/checkout:1.5',
    ...script('echo "unknown flag: --fast"; exit 1'),
  };
  await call('POST', '/lab/nodes/swarm-5/power', { power: 'off' });
  await pass(60);
  await call('POST', `/services/shop_checkout/update?version=${Version.Index}`, {
    ...Spec,
    TaskTemplate: { ...Spec.TaskTemplate, ContainerSpec },
    UpdateConfig: { Parallelism: 1, Delay: 10e9 },
  });
  await pass(90);
}
