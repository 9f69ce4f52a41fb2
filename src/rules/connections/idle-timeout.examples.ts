import type { Example } from '../check/testing/example';
import { services } from '../check/testing/example';

const withDatabase = (host: string, more = '') =>
  services(`a: {image: x, environment: {DB_HOST: ${host}}}`, `db: {image: mysql${more}}`);

export const examples: readonly Example[] = [
  { bad: withDatabase('db'), marks: 'db', fine: withDatabase('tasks.db') },
  { bad: withDatabase('db'), marks: 'db', fine: withDatabase('db', ', deploy: {endpoint_mode: dnsrr}') },
];
