import type { Example } from '../check/testing/example';
import { services } from '../check/testing/example';

const kafka = (more: string) =>
  services(`kafka: {image: x, environment: {KAFKA_CONTROLLER_QUORUM_VOTERS: "1@kafka:9093"}, ${more}}`);

const mongo = (host: string) =>
  services(`db: {image: x, command: [mongod, --bind_ip, "localhost,${host}"], healthcheck: {test: ping}}`);

export const examples: readonly Example[] = [
  {
    bad: kafka('healthcheck: {test: ping}'),
    marks: 'kafka',
    fine: kafka('healthcheck: {test: ping}, hostname: kafka'),
  },
  { bad: mongo('db'), marks: 'db', fine: mongo('0.0.0.0') },
];
