import type { ChangeInput } from '../data/testing/swarm';
import { inChange, postgres, update } from '../data/testing/swarm';
import { table } from '../testing/table';
import { firstStartPassword } from './first-start-password';

const secret = (SecretName: string) => ({
  Secrets: [{ SecretID: SecretName, SecretName, File: { Name: 'password', UID: '0', GID: '0', Mode: 0o444 } }],
});
const version = (declared: string, name: string) =>
  ({
    facts: { versions: [{ kind: 'secrets', key: 'password', declared, name }] },
  }) satisfies Partial<ChangeInput>;

export const tables = [
  table(
    inChange(firstStartPassword),
    [
      'deploy creates the next version of a database’s password',
      {
        ...update,
        service: { ...postgres, Env: ['POSTGRES_PASSWORD_FILE=/run/secrets/password'], ...secret('shop_password') },
        edit: secret('shop_password.v2'),
        ...version('shop_password', 'shop_password.v2'),
      },
      'harm: The file with POSTGRES_PASSWORD has changed',
    ],
    ['the secret stays', { edit: secret('shop_password') }],
    ['Docker deploys, so the contents are unknown', { facts: undefined }, 'doubt'],
    ['the new version is that of another secret', version('shop_password', 'shop_token.v2'), 'doubt'],
    ['the old secret was declared under another name', { service: secret('legacy') }, 'doubt'],
  ),
];
