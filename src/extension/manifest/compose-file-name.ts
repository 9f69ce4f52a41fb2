/** Matches the names of the files that offer *Convert*, such as `compose.yaml` and `docker-compose.dev.yml`. */
export const composeFileName = /^(docker-)?compose([._-].*)?\.ya?ml$/i;
