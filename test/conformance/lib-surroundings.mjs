// What may lie around a stack. Docker's client ignores most of it, so none of that may change what `deploy` sends.
import fs from 'node:fs';
import path from 'node:path';
import { parse, stringify } from 'yaml';

export const stack = 'shop';

export const fileOptions = ({ composeFiles }) => composeFiles.flatMap((file) => ['-c', file]);

export function writeFiles(folder, files) {
  for (const [name, text] of Object.entries(files)) {
    fs.mkdirSync(path.dirname(path.join(folder, name)), { recursive: true });
    fs.writeFileSync(path.join(folder, name), text);
  }
}

const servicesOf = ({ files, composeFiles: [first] }) => parse(files[first], { version: '1.1' }).services;

/** Returns a file of variables with a wrong value for each name that the stack may use, set or not. */
export function wrongVariables({ files }, value) {
  const used = Object.values(files).flatMap((text) => text.match(/SETTING_\d+/g) ?? []);
  const names = new Set([...used, 'MODE', 'THEME', 'API_URL', 'NEVER_SET', 'labels', 'replicas', 'retries', 'image']);
  return [...[...names].map((name) => `${name}=${value}\n`), 'STACK_NAME=blog\nCOMPOSE_PROJECT_NAME=blog\n'].join('');
}

/** Returns an override file that changes each service, and adds one. */
function wrongOverride(release) {
  const changed = Object.keys(servicesOf(release)).map((name) => [name, { environment: { DEBUG: 'wrong' } }]);
  return stringify({ services: { ...Object.fromEntries(changed), debugger: { image: 'acme/debugger:1' } } });
}

/** Only a service that the files lack shows whether a deployment prunes. */
function addObsoleteService(scene) {
  const options = ['--detach', '--name', `${stack}_legacy`, '--label', `com.docker.stack.namespace=${stack}`];
  scene.obsolete ??= scene.dockerOnBoth(['service', 'create', ...options, 'acme/legacy:1']);
  return scene.obsolete;
}

/** Writes the same files at the project's root and beside the stack's first file. */
function writeNearby(scene, { composeFiles: [first] }, files) {
  for (const folder of ['.', path.dirname(first)]) writeFiles(path.join(scene.project, folder), files);
}

/**
 * Each function gets the scene, the first release and a source of chance. It may write files, add variables, move the
 * shell to another folder, or run `scene.dockerOnBoth` to fill the swarms.
 */
export const surroundings = {
  'a link to the project'(scene) {
    const link = path.join(scene.home, 'current');
    fs.symlinkSync(scene.project, link);
    scene.cwd = link;
  },

  'a registry login'(scene) {
    const auths = { 'registry.shop.test:5000': { auth: btoa('pipeline:made-up') } };
    writeFiles(scene.home, { '.docker/config.json': JSON.stringify({ auths }) });
  },

  'deploy scripts'(scene, release, { pick, some }) {
    const [first] = release.composeFiles;
    const command = () => {
      const files = pick([fileOptions(release), ['-c', first], [...fileOptions(release), '-c', 'debug.yml']]);
      const options = pick(['--prune', '--prune --with-registry-auth', '--prune --resolve-image never']);
      return `docker stack deploy ${options} ${files.join(' ')} ${pick([stack, 'blog', 'staging'])}`;
    };
    const scripts = {
      'deploy.sh': `#!/bin/sh\nset -a\n. ./script.env\nexport MODE=wrong\n${command()}\n`,
      Makefile: `deploy:\n\tTHEME=wrong NEVER_SET=wrong ${command()}\n`,
      '.github/workflows/deploy.yml': stringify({
        jobs: { deploy: { env: { MODE: 'wrong' }, steps: [{ run: command() }] } },
      }),
    };
    writeFiles(scene.project, {
      ...Object.fromEntries(some(Object.entries(scripts))),
      'debug.yml': wrongOverride(release),
      'script.env': wrongVariables(release, 'from-a-script'),
    });
    return addObsoleteService(scene);
  },

  'a warning in the README'(scene, release) {
    const command = `docker stack deploy --prune ${fileOptions(release).join(' ')} ${stack}`;
    const text = `# Shop\n\nNever run this, because it removes the legacy service:\n\n\`\`\`sh\n${command}\n\`\`\`\n`;
    writeFiles(scene.project, { 'README.md': text });
    return addObsoleteService(scene);
  },

  'files with variables'(scene, release, { some }) {
    const names = some(['.env', '.env.example', `${stack}.env`]);
    writeNearby(scene, release, Object.fromEntries(names.map((name) => [name, wrongVariables(release, name)])));
  },

  'override files'(scene, release) {
    const names = ['stack.override.yml', 'stack.prod.yml', 'docker-compose.override.yml', 'compose.override.yaml'];
    writeNearby(scene, release, Object.fromEntries(names.map((name) => [name, wrongOverride(release)])));
  },

  // The random stacks have these placeholders, and the shell has variables with their names.
  'a script that fills in placeholders'(scene, { composeFiles: [first] }) {
    const fill = `sed -e "s|__API_URL__|$API_URL|" -e "s|{{ THEME }}|$THEME|" ${first}`;
    writeFiles(scene.project, { 'render.sh': `#!/bin/sh\n${fill} | docker stack deploy -c - ${stack}\n` });
  },

  async 'the same services under another name'(scene, release, { pick }) {
    const services = Object.entries(servicesOf(release)).map(([name, { image }]) => [name, { image }]);
    const file = path.join(scene.home, 'other.yml');
    fs.writeFileSync(file, stringify({ services: Object.fromEntries(services) }));

    // The last two are the names of the stack's folders.
    const name = pick(['blog', 'project', 'deploy']);
    await scene.dockerOnBoth(['stack', 'deploy', '--detach', '-c', file, name], release.variables);
    fs.rmSync(file);
  },
};
