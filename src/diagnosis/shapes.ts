import { isRecord } from '../formats/collections';

/** Checks that an engine's answers have the members that the rules rely on. */

type Check = (value: unknown) => boolean;

export const listOf =
  (check: Check): Check =>
  (value) =>
    Array.isArray(value) && value.every(check);
const optional =
  (check: Check): Check =>
  (value) =>
    value === undefined || value === null || check(value);
const text: Check = (value) => typeof value === 'string';
/** IDs, addresses and names of services go into commands that people copy, so a shell must take them as one word. */
const word: Check = (value) => typeof value === 'string' && /^[\w.:%[\]-]*$/.test(value);

function having(members: Readonly<Record<string, Check>>): Check {
  const checks = Object.entries(members);
  return (value) => isRecord(value) && checks.every(([name, check]) => check(value[name]));
}
const listHaving = (members: Readonly<Record<string, Check>>) => optional(listOf(having(members)));

const address = having({ Addr: optional(word) });
const records = having({ Tasks: listHaving({ Name: text, EndpointIP: text }) });

export const isVersion = having({ ApiVersion: text });
export const isInfo = having({
  Swarm: having({
    LocalNodeState: text,
    NodeAddr: optional(word),
    Error: optional(text),
    RemoteManagers: listHaving({ Addr: text }),
  }),
});
export const isNode = having({ ID: word, Spec: isRecord, Status: address, ManagerStatus: optional(address) });
export const isService = having({
  ID: word,
  Spec: having({ Name: word, TaskTemplate: having({ Networks: listHaving({ Aliases: optional(listOf(text)) }) }) }),
});
export const isTask = having({
  ID: word,
  Spec: isRecord,
  Status: having({
    State: text,
    Err: optional(text),
    ContainerStatus: optional(having({ ContainerID: optional(word) })),
  }),
  NetworksAttachments: listHaving({ Network: having({ Spec: isRecord }) }),
});
export const isNetwork = having({
  Id: word,
  Name: text,
  IPAM: optional(having({ Config: listHaving({ Subnet: optional(text) }) })),
  Peers: listHaving({ IP: text }),
  Services: optional((value) => isRecord(value) && Object.values(value).every(records)),
});
