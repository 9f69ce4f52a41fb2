// Parts of the inputs of tables about stack files.

export const stackWith = (services: object, more: object = {}) => ({ stack: { services, ...more } });

/** Changes the service `web`, and optionally other keys of the file. */
export const web = (settings: object, more: object = {}) => stackWith({ web: settings }, more);

export const db = (settings: object, more: object = {}) => stackWith({ db: settings }, more);

/** Changes variables of the service `web`. */
export const variables = (environment: object) => web({ environment });

/** Moves the variables of the service `web` to an env file with this text. */
export const fromEnvFile = (text: string, others: object = {}, more: object = {}) => ({
  ...stackWith({ web: { environment: undefined, env_file: 'app.env' }, ...others }, more),
  files: { 'app.env': text },
});

export const externalDefault = { networks: { default: { external: true, name: 'edge' } } };

/** Returns another stack, whose services are on the external network `edge`. */
export const stackOnEdge = (services: object) => ({ services, ...externalDefault });

export const traefik = { image: 'traefik:v3.6', command: ['--providers.swarm'] };
