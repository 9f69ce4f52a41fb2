// The keys of `swarmscope.yml`. Its JSON schema and its page of the reference are generated from this file.

import * as z from 'zod/mini';
import { byName, converted, documented, flag, mapping, oneOf, oneOrMany, optional, text } from '../yaml/shapes';
import { contextName, projectVersion, webAddress } from './types';

const noEngine =
  "a project file can't name an engine. Give --context or --host to the command, or name a context under swarms";
const engineKeys = new Map(['host', 'context', 'engine'].map((key) => [key, `is not allowed: ${noEngine}`]));

const address = /^[a-z][\w+.-]+:\/\//i;
const notRelative = /^(?:[\\/~]|[a-z]:)/i;
const nodeCount = /^(?:[1-9]\d*|several)$/;

const word = converted(text, (written) => written.trim());
const words = oneOrMany(z.nullable(word));

const path = converted(word, (written, refuse) => {
  if (address.test(written)) return refuse(`must be a file: ${noEngine}`);
  return notRelative.test(written) ? refuse("must be a relative path, and can't be outside the repository") : written;
});
const paths = oneOrMany(z.nullable(path));

const context = converted(word, (written, refuse) =>
  contextName.test(written) ? written : refuse(`must be the name of a Docker context: ${noEngine}`),
);

const siteAddress = converted(word, (written, refuse) =>
  webAddress.test(written) && URL.canParse(written) ? written : refuse('must start with http:// or https://'),
);

const version = converted(word, (written, refuse) =>
  [1, projectVersion].includes(Number(written))
    ? written
    : refuse(`must be ${projectVersion}. A higher one needs a newer Swarmscope`),
);

const nodes = converted(word, (written, refuse) =>
  nodeCount.test(written) ? written : refuse('must be a number of nodes, or "several"'),
);

export const stackSchema = documented(
  mapping(
    {
      files: optional(
        paths,
        "Names the stack's files. Later files override earlier ones. Without this key, the stack gets the files that Swarmscope finds under its name.",
      ),
      variables: optional(paths, 'Names one or more files with variables for this stack only.'),
      name: optional(
        word,
        'Gives the stack another name than its key, because a stack of another swarm has that name too.',
      ),
      swarm: optional(
        word,
        "Names the stack's swarm, such as staging. The stacks without this key belong to the swarm main. The word unknown means that the stack has the name or a port of one of those, and that you haven't said where it runs.",
      ),
    },
    engineKeys,
  ),
  { id: 'stack' },
);

const swarmSchema = documented(
  mapping(
    {
      context: optional(context, 'Names the Docker context of a manager. The default is the name of the swarm.'),
      url: optional(
        oneOrMany(siteAddress),
        'Gives one or more addresses of your sites, as the option --url does. Only a command that is given the context asks them.',
      ),
      prune: optional(flag, 'Removes the services that the files no longer have, as the option --prune does.'),
      'with-registry-auth': optional(flag, 'Sends your registry login to the nodes, as the option of that name does.'),
      'resolve-image': optional(oneOf(['always', 'changed', 'never']), 'Says when to resolve image digests.'),
      trial: optional(flag, 'With false, deploy tries no release beside the running one, as with --trial=false.'),
      'failure-action': optional(oneOf(['pause', 'rollback']), 'Says what deploy does after a failure.'),
    },
    new Map([...engineKeys].filter(([key]) => key !== 'context')),
  ),
  { id: 'swarm' },
);

const stackOrFiles = z.union([stackSchema, paths]);

export type StackEntry = z.output<typeof stackOrFiles>;

const keys = {
  version: optional(
    documented(version, { enum: [1, projectVersion] }),
    'Says which version of this format the file has. All versions are read in the same way.',
    projectVersion,
  ),
  stacks: optional(
    byName(stackOrFiles),
    'Lists the stacks under the names that they have in the swarm. Swarmscope then uses only these stacks and the unsure ones, and reports other stack files as not listed. Without this key, it searches the repository for stacks.',
    { proxy: 'proxy/stack.yml', shop: { files: ['shop/stack.yml', 'shop/prod.yml'], variables: 'shop/prod.env' } },
  ),
  swarms: optional(
    byName(z.nullable(swarmSchema)),
    'Says how swarmscope deploy reaches each swarm, and with which options. The commands plan and doctor follow it too. The stacks without the key swarm belong to the swarm main. An option on the command line overrides a setting here.',
    { main: { context: 'prod', url: 'https://shop.example.com/', prune: true } },
  ),
  unsure: optional(
    oneOrMany(stackOrFiles),
    'Lists the files that you may not deploy. Each is tried beside the stacks, but never fails a command or changes the result of another file. An entry is a file, or a mapping with the keys of a stack.',
    ['archive/old-proxy.yml'],
  ),
  nodes: optional(
    documented(nodes, { minimum: 1, pattern: nodeCount.source }),
    'Says how many nodes the swarm has, as a number or the word several. With 1, no task can move away from its data or from the manager, so those risks are only advice. The key cluster overrides it, and only that key changes the nodes of a plan.',
    1,
  ),
  variables: optional(
    paths,
    "Names one or more files with variables for all stacks. A stack's own variables override them. The option --variables overrides both, and your shell's environment overrides all three.",
    'common.env',
  ),
  cluster: optional(
    path,
    'Names a snapshot or a description of the swarm that the stacks are for, as the option --cluster does.',
    'cluster.yml',
  ),
  images: optional(
    path,
    'Names a file that describes how your images behave in a plan, as the option --images does.',
    'images.yml',
  ),
  copies: optional(
    byName(path),
    'Says which file or folder of the repository a path on the nodes, or an external config, is a copy of. A folder also covers the paths below it. A plan without a swarm reads these files instead of guessing by their names.',
    { '/mnt/shared/rules': 'proxy/rules', nginx_conf: 'web/nginx.conf' },
  ),
  exclude: optional(
    words,
    'Lists the files and folders that Swarmscope skips, even if a listed stack has them. The patterns work as in .gitignore.',
    ['archive/**'],
  ),
  ignore: optional(words, 'Lists the codes of the problems that Swarmscope leaves out when it checks stack files.', [
    'idle-timeout',
  ]),
};

export const projectSchema = mapping(keys, engineKeys);
