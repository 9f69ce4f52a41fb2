import { english } from '../../formats/message';
import type { Example } from '../check/testing/example';
import { service, services } from '../check/testing/example';
import { stackWith, web } from '../names/testing/stacks';
import { inFiles } from '../testing/finders';
import { table } from '../testing/table';
import { portConflict, readTakenPort } from './port-conflict';

export const examples: readonly Example[] = [
  {
    bad: services('a: {image: x, ports: ["80:80"]}', 'b: {image: x, ports: ["80:8080"]}'),
    marks: '"80:8080"',
    fine: services('a: {image: x, ports: ["53:53/udp"]}', 'b: {image: x, ports: ["53:53/tcp", "80"]}'),
  },
  {
    bad: services('a: {image: x, ports: ["8000-8005:80"]}', 'b: {image: x, ports: ["8003:80"]}'),
    marks: '"8003:80"',
    fine: services(
      'a: {image: x, ports: [{target: 80, published: 80, mode: host}]}',
      'b: {image: x, ports: [{target: 81, published: 80, mode: host}]}',
    ),
  },
  {
    bad: service('ports: ["80:80"]'),
    marks: '"80:80"',
    fine: service('ports: ["81:80"]'),
    cluster: 'services: [{name: edge, ports: ["80:80"]}]',
  },
];

const port = { target: 80, published: 8080 };
const inHostMode = { ...port, mode: 'host' };
const publishing = (...ports: unknown[]) => ({ image: 'nginx', ports });
const both = (...ports: unknown[]) => stackWith({ api: { ports }, web: { ports } });
const alone = (...ports: unknown[]) => stackWith({ api: undefined, web: { ports } });
const withoutFix = /^failure(?!.*FIXED)/s;

function running(held: object, Labels = {}) {
  const Ports = [{ PublishedPort: 8080, TargetPort: 80, ...held }];
  return {
    cluster: { services: [{ ID: 'edge', Spec: { Name: 'edge', Labels, TaskTemplate: {}, EndpointSpec: { Ports } } }] },
  };
}

function describeRefusal(refusal: string): string[] {
  const taken = readTakenPort(refusal);
  return taken ? [english(taken.message)] : [];
}

export const tables = [
  table(
    describeRefusal,
    [
      'Docker refuses a port that a service has',
      "port '80' is already in use by service 'edge' (a1b2) as an ingress port",
      'edge already publishes port 80',
    ],
    ['it refuses a repeated port', 'duplicate published ports provided'],
  ),
  table(
    inFiles(portConflict),
    [
      'two services publish one port',
      stackWith({ api: publishing('8080:80'), web: publishing('8080:80') }),
      /^failure.*already published by "api".*FIXED.*8081:80/s,
    ],
    ['the ports differ', web(publishing('8081:80'))],
    ['the protocols differ', web(publishing('8080:80/udp'))],
    ['both are in host mode', both(inHostMode)],
    ['only one is in host mode', web(publishing(inHostMode)), /^failure.*FIXED.*published: 8081/s],
    ['the swarm chooses both numbers', both({ ...port, published: 0 })],
    ['neither names a published port', both('80')],
    ['an entry is a list, for which Docker refuses the file', web(publishing([port]))],
    ['the port is below 1000', both('80:80'), /FIXED.*8080:80/s],
    ['no higher port is left', both('65535:80'), withoutFix],
    ['a range includes the port', web(publishing('8079-8080:79-80')), withoutFix],
    [
      'one service has the port twice in host mode',
      alone(inHostMode, { ...inHostMode, target: 81 }),
      /twice.*published: 8081/s,
    ],
    ['one service repeats an entry', alone('8080:80', '8080:80'), /twice.*ports:\n +- 8080:80\n$/s],
  ),
  table(
    inFiles(portConflict),
    [
      'a running service has the port',
      { ...web(publishing(port)), ...running({}) },
      /^failure.*running service "edge"/s,
    ],
    ['it has another protocol', running({ Protocol: 'udp' })],
    ['the file replaces that service', running({}, { 'com.docker.stack.namespace': 'shop' })],
    ['only the running one is in host mode', running({ PublishMode: 'host' }), /^failure/],
    ['only the new one is in host mode', web(publishing(inHostMode)), /^failure/],
    ['both are in host mode', { ...web(publishing(inHostMode)), ...running({ PublishMode: 'host' }) }],
  ),
];
