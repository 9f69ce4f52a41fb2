import type { Example } from '../check/testing/example';
import { services } from '../check/testing/example';

const database = (settings: string) => services(`db: {image: "postgres:17", ${settings}}`);
const misspelt = 'environment: [POSTGRES_PASWORD=a]';
const marks = 'POSTGRES_PASWORD';

export const examples: readonly Example[] = [
  {
    bad: database('environment: {POSTGRES_PASWORD: a}'),
    marks,
    fine: database('environment: {POSTGRES_PASSWORD: a}'),
    repairs: true,
  },
  {
    bad: database('environment: [POSTGRES_PASWORD_FILE=/key]'),
    marks: 'POSTGRES_PASWORD_FILE',
    fine: database('environment: [POSTGRES_PASSWORD_FILE=/key]'),
    repairs: true,
  },
  { bad: database(`${misspelt}, command: [-c, fsync=off]`), marks, fine: database(`${misspelt}, command: [psql]`) },
  {
    bad: database(misspelt),
    marks,
    fine: database('environment: [POSTGRES_PASWORD=a, POSTGRES_HOST_AUTH_METHOD=trust]'),
  },
  { bad: database(misspelt), marks, fine: database('environment: [POSTGRES_USER=a]') },
];
