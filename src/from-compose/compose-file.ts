/** The files that `docker compose` looks for, in its order. */
const composeFileNames: readonly string[] = [
  'compose.yaml',
  'compose.yml',
  'docker-compose.yml',
  'docker-compose.yaml',
];

/** Returns the one of a folder's files that `docker compose` would read. */
export const findComposeFile = (names: readonly string[]): string | undefined =>
  composeFileNames.find((name) => names.includes(name));
