import type { Example } from '../check/testing/example';
import { services } from '../check/testing/example';

export const examples: readonly Example[] = [
  ...[
    ['DATABASE_URL: "postgres://me:one@db:5432/app"', '"postgres://me:one@db:5432/app"'],
    ['CONNECTION: "Host=db;Username=me;Password=one"', '"Host=db;Username=me;Password=one"'],
    ['DB_HOST: db, DB_USERNAME: me, DB_PASSWORD: one', 'one'],
    ['SONAR_JDBC_URL: "jdbc:postgresql://db/app", SONAR_JDBC_USERNAME: me, SONAR_JDBC_PASSWORD: one', 'one'],
  ].map(([variables = '', marks = '']) => {
    const text = (password: string) =>
      services(
        `app: {image: x, environment: {${variables}}}`,
        `db: {image: "postgres:17", environment: {POSTGRES_USER: me, POSTGRES_PASSWORD: ${password}}}`,
      );
    return { bad: text('two'), marks, fine: text('one') };
  }),
  {
    bad: services(
      'app: {image: x, environment: {DB_HOST: db, DB_USER: root, DB_PASS: one}}',
      'db: {image: "mysql:8", environment: {MYSQL_ROOT_PASSWORD: two}}',
    ),
    marks: 'one',
    // The password is known only at deployment, so it may match.
    fine: services(
      'app: {image: x, environment: {DB_HOST: db, DB_USER: root, DB_PASS: "${SECRET}"}}',
      'db: {image: "mysql:8", environment: {MYSQL_ROOT_PASSWORD: two}}',
    ),
  },
];
