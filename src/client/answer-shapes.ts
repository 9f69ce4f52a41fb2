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

function objectWith(members: Readonly<Record<string, Check>>): Check {
  const checks = Object.entries(members);
  return (value) => isRecord(value) && checks.every(([name, check]) => check(value[name]));
}
const listOfObjectsWith = (members: Readonly<Record<string, Check>>) => optional(listOf(objectWith(members)));

const address = objectWith({ Addr: optional(word) });
const records = objectWith({ Tasks: listOfObjectsWith({ Name: text, EndpointIP: text }) });

const texts = optional(listOf(text));
const labels = optional((value) => isRecord(value) && Object.values(value).every(text));

const info = objectWith({
  Swarm: objectWith({
    LocalNodeState: text,
    NodeAddr: optional(word),
    Error: optional(text),
    RemoteManagers: listOfObjectsWith({ Addr: text }),
  }),
});
const node = objectWith({
  ID: word,
  Spec: objectWith({ Labels: labels }),
  Description: optional(isRecord),
  Status: address,
  ManagerStatus: optional(address),
});
const taskSpec = objectWith({
  ContainerSpec: optional(
    objectWith({
      Image: optional(text),
      Env: texts,
      Command: texts,
      Args: texts,
      Labels: labels,
      Mounts: listOfObjectsWith({}),
      Secrets: listOfObjectsWith({}),
      Configs: listOfObjectsWith({}),
      Healthcheck: optional(objectWith({ Test: texts })),
    }),
  ),
  Placement: optional(objectWith({ Constraints: texts })),
  Networks: listOfObjectsWith({ Aliases: texts }),
});
const endpoint = optional(objectWith({ Ports: listOfObjectsWith({}), VirtualIPs: listOfObjectsWith({}) }));
const serviceSpec = objectWith({ Name: word, Labels: labels, TaskTemplate: taskSpec, EndpointSpec: endpoint });
const service = objectWith({ ID: word, Spec: serviceSpec, PreviousSpec: optional(isRecord), Endpoint: endpoint });
const task = objectWith({
  ID: word,
  Spec: taskSpec,
  Status: objectWith({
    State: text,
    Err: optional(text),
    ContainerStatus: optional(objectWith({ ContainerID: optional(word) })),
  }),
  NetworksAttachments: listOfObjectsWith({ Network: objectWith({ Spec: isRecord }) }),
});
const network = objectWith({
  Id: word,
  Name: text,
  IPAM: optional(objectWith({ Config: listOfObjectsWith({ Subnet: optional(text) }) })),
  Peers: listOfObjectsWith({ IP: text }),
  Services: optional((value) => isRecord(value) && Object.values(value).every(records)),
});
const secretOrConfig = objectWith({ ID: word, Spec: objectWith({ Name: text, Labels: labels, Data: optional(text) }) });
const volume = objectWith({ Name: text });

const objects = {
  nodes: node,
  services: service,
  tasks: task,
  networks: network,
  '(?:secrets|configs)': secretOrConfig,
};

const shapes = Object.entries<Check>({
  'GET /info': info,
  'GET /version': objectWith({ ApiVersion: text }),
  'GET /(?:swarm|swarm/unlockkey|system/df)': isRecord,
  ...Object.fromEntries(
    Object.entries(objects).flatMap(([kind, check]) => [
      [`GET /${kind}`, listOf(check)],
      [`GET /${kind}/[^/]+`, check],
    ]),
  ),
  'GET /volumes': (value) => objectWith({ Volumes: optional(listOf(volume)) })(value) && 'Volumes' in (value as object),
  'GET /volumes/[^/]+': volume,
  'GET /containers/json': listOf(objectWith({ Id: word, Names: texts, Ports: listOfObjectsWith({}) })),
  'GET /(?:images/json|plugins)': listOf(isRecord),
  'GET /(?:containers|exec|images|distribution)/.+/json': isRecord,
  'POST /(?:services|secrets|configs)/create': objectWith({ ID: word }),
  'POST /(?:networks/create|containers/create|containers/[^/]+/exec)': objectWith({ Id: word }),
  'POST /volumes/create': volume,
  'POST /services/[^/]+/update': objectWith({ Warnings: texts }),
}).map(([route, check]) => [new RegExp(`^${route}$`), check] as const);

/**
 * Checks the shape of a successful response to a route such as `GET /nodes`. Routes without a known shape always pass.
 */
export const hasExpectedShape = (route: string, body: unknown): boolean =>
  shapes.find(([pattern]) => pattern.test(route))?.[1](body) ?? true;
