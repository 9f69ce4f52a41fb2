import type { Cause } from '../cause';

export const missingSecret: Cause = {
  code: 'missing-secret',
  level: 'harm',
  mayExplainFailure: true,
  page: {
    title: 'The service doesn’t have this secret',
    what: 'The process doesn’t find the secret’s file and exits with an error, or it starts without a password.',
    rule: 'A secret is a file in `/run/secrets` of a container, but only if the service lists the secret under its own `secrets` key. The top-level `secrets` section only declares the secret.',
    fix: 'Add the secret to the service.',
    example:
      'services:\n  db:\n    environment: {POSTGRES_PASSWORD_FILE: /run/secrets/db-password}\n    secrets: [db-password]',
  },
};
