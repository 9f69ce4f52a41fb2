/** The labels that Compose puts on its objects to find them again. */
export const label = {
  project: 'com.docker.compose.project',
  folder: 'com.docker.compose.project.working_dir',
  files: 'com.docker.compose.project.config_files',
  envFile: 'com.docker.compose.project.environment_file',
  service: 'com.docker.compose.service',
  number: 'com.docker.compose.container-number',
  oneoff: 'com.docker.compose.oneoff',
  slug: 'com.docker.compose.slug',
  hash: 'com.docker.compose.config-hash',
  image: 'com.docker.compose.image',
  needs: 'com.docker.compose.depends_on',
  replaces: 'com.docker.compose.replace',
  version: 'com.docker.compose.version',
  network: 'com.docker.compose.network',
  volume: 'com.docker.compose.volume',
} as const;
