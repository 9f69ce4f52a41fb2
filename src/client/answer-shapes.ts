// The fields that an engine's responses must have, by route.
import { isRecord } from '../formats/collections';

type Check = (value: unknown) => boolean;

const listOf =
  (check: Check): Check =>
  (value) =>
    Array.isArray(value) && value.every(check);
const optional =
  (check: Check): Check =>
  (value) =>
    value === undefined || value === null || check(value);
const text: Check = (value) => typeof value === 'string';
/** IDs, addresses and service names end up in commands that users copy, so each must be a single shell word. */
const word: Check = (value) => typeof value === 'string' && /^[\w.:%[\]-]*$/.test(value);

function having(members: Readonly<Record<string, Check>>): Check {
  const checks = Object.entries(members);
  return (value) => isRecord(value) && checks.every(([name, check]) => check(value[name]));
}
const listHaving = (members: Readonly<Record<string, Check>>) => optional(listOf(having(members)));

const address = having({ Addr: optional(word) });
const records = having({ Tasks: listHaving({ Name: text, EndpointIP: text }) });

const texts = optional(listOf(text));
const labels = optional((value) => isRecord(value) && Object.values(value).every(text));

const info = having({
  Swarm: having({
    LocalNodeState: text,
    NodeAddr: optional(word),
    Error: optional(text),
    RemoteManagers: listHaving({ Addr: text }),
  }),
});
const node = having({
  ID: word,
  Spec: having({ Labels: labels }),
  Description: optional(isRecord),
  Status: address,
  ManagerStatus: optional(address),
});
const taskSpec = having({
  ContainerSpec: optional(
    having({
      Image: optional(text),
      Env: texts,
      Command: texts,
      Args: texts,
      Labels: labels,
      Mounts: listHaving({}),
      Secrets: listHaving({}),
      Configs: listHaving({}),
      Healthcheck: optional(having({ Test: texts })),
    }),
  ),
  Placement: optional(having({ Constraints: texts })),
  Networks: listHaving({ Aliases: texts }),
});
const endpoint = optional(having({ Ports: listHaving({}), VirtualIPs: listHaving({}) }));
const serviceSpec = having({ Name: word, Labels: labels, TaskTemplate: taskSpec, EndpointSpec: endpoint });
const service = having({ ID: word, Spec: serviceSpec, PreviousSpec: optional(isRecord), Endpoint: endpoint });
const task = having({
  ID: word,
  Spec: taskSpec,
  Status: having({
    State: text,
    Err: optional(text),
    ContainerStatus: optional(having({ ContainerID: optional(word) })),
  }),
  NetworksAttachments: listHaving({ Network: having({ Spec: isRecord }) }),
});
const network = having({
  Id: word,
  Name: text,
  IPAM: optional(having({ Config: listHaving({ Subnet: optional(text) }) })),
  Peers: listHaving({ IP: text }),
  Services: optional((value) => isRecord(value) && Object.values(value).every(records)),
});
const secretOrConfig = having({ ID: word, Spec: having({ Name: text, Labels: labels, Data: optional(text) }) });
const volume = having({ Name: text });

const objects = {
  nodes: node,
  services: service,
  tasks: task,
  networks: network,
  '(?:secrets|configs)': secretOrConfig,
};

const shapes = Object.entries<Check>({
  'GET /info': info,
  'GET /version': having({ ApiVersion: text }),
  'GET /(?:swarm|swarm/unlockkey|system/df)': isRecord,
  ...Object.fromEntries(
    Object.entries(objects).flatMap(([kind, check]) => [
      [`GET /${kind}`, listOf(check)],
      [`GET /${kind}/[^/]+`, check],
    ]),
  ),
  'GET /volumes': (value) => having({ Volumes: optional(listOf(volume)) })(value) && 'Volumes' in (value as object),
  'GET /volumes/[^/]+': volume,
  'GET /containers/json': listOf(having({ Id: word, Names: texts, Ports: listHaving({}) })),
  'GET /(?:images/json|plugins)': listOf(isRecord),
  'GET /(?:containers|exec|images|distribution)/.+/json': isRecord,
  'POST /(?:services|secrets|configs)/create': having({ ID: word }),
  'POST /(?:networks/create|containers/create|containers/[^/]+/exec)': having({ Id: word }),
  'POST /volumes/create': volume,
  'POST /services/[^/]+/update': having({ Warnings: texts }),
}).map(([route, check]) => [new RegExp(`^${route}$`), check] as const);

/**
 * Checks the shape of a successful response to a route such as `GET /nodes`. Routes without a known shape always pass.
 */
export const fitsRoute = (route: string, body: unknown): boolean =>
  shapes.find(([pattern]) => pattern.test(route))?.[1](body) ?? true;
