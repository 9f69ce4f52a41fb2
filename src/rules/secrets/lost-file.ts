import type { ContainerSpec } from '../../api';
import { say } from '../../formats/message';
import { isAtOrBelow, pathsOverlap } from '../../formats/paths';
import { trimFolder } from '../../observation/data/mounts';
import { commandLineOf } from '../../observation/data/servers';
import { joinSentences } from '../../observation/fixes';
import type { Problem } from '../../problems/problem';
import { imageFacts } from '../../simulation/daemon/images/facts';
import { imageOf, withoutDigest } from '../../stack/change/specs';
import { taggedImage } from '../../stack/deploy/image';
import type { Cause } from '../cause';
import type { ChangeFacts } from '../on-copy';
import { doubtOf, effectOf, startingServices } from '../on-copy';
import { missingSecret } from './missing-secret';

export const lostFile: Cause = {
  code: 'lost-file',
  level: 'harm',
  provenBy: 'files',
  page: {
    title: 'A service loses a file that it still names',
    what: 'The change takes a secret, a config or a read-only mount from a service, but a variable, its command or its health check still has that path. The program exits, or runs without the file.',
    details: [
      'An image may bring its own file in place of a config or a mount. So their loss is only a doubt if the image changes too, or if Swarmscope doesn’t know it.',
      'A lost file in `/run/secrets` has the code `missing-secret`.',
    ],
    fix: 'Keep the file, or remove the setting that names it.',
  },
  onCopy: findLostFiles,
};

const secretsFolder = '/run/secrets';

function* findLostFiles(facts: ChangeFacts): Generator<Problem> {
  for (const { name, before, wanted } of startingServices(facts)) {
    if (!before) continue;

    const old = before.Spec.TaskTemplate.ContainerSpec ?? {};
    const now = wanted.TaskTemplate.ContainerSpec ?? {};
    const image = nameImage(imageOf(wanted.TaskTemplate));
    const { definition } = imageFacts(image, facts.images);
    const isPublished = definition && !definition.unknown && !definition.parent;
    const keepsImage = isPublished && image === nameImage(imageOf(before.Spec.TaskTemplate));

    const secrets = listSecrets(old);
    const had = [...secrets, ...listConfigs(old), ...listReadMounts(old)];
    const has = [
      ...listSecrets(now),
      ...listConfigs(now),
      ...(now.Mounts ?? []).map(({ Target }) => trimFolder(Target)),
    ];
    const isLost = (path: string) =>
      had.some((target) => isAtOrBelow(path, target)) && !has.some((target) => pathsOverlap(path, target));

    for (const [path, variable] of findNamedPaths(now)) {
      if (!isLost(path)) continue;

      const message = variable
        ? say('{0} no longer gets {1}, but its variable {2} still names that path.', name, path, variable)
        : say('{0} no longer gets {1}, but its command or health check still names that path.', name, path);
      const cause = isAtOrBelow(path, secretsFolder) ? missingSecret : lostFile;
      const fix = say('Keep the file, or remove the setting that names it.');

      if (keepsImage || secrets.some((target) => isAtOrBelow(path, target)))
        yield effectOf(cause, [name], message, fix);
      else {
        const question = say('Swarmscope doesn’t know whether the image has that file itself.');
        yield { ...doubtOf(cause, [name], joinSentences(message, question)), fix };
      }
    }
  }
}

/** A running service's image has a digest that its file lacks. */
const nameImage = (image: string): string => taggedImage(withoutDigest(image));

const placeIn = (folder: string, name: string): string => (name.startsWith('/') ? name : `${folder}/${name}`);

const listSecrets = ({ Secrets = [] }: ContainerSpec): string[] =>
  Secrets.flatMap(({ File }) => (File ? placeIn(secretsFolder, File.Name) : []));

const listConfigs = ({ Configs = [] }: ContainerSpec): string[] =>
  Configs.flatMap(({ File }) => (File ? placeIn('', File.Name) : []));

/** A program creates what it only writes, and other rules judge lost data and a lost socket. */
const listReadMounts = ({ Mounts = [] }: ContainerSpec): string[] =>
  Mounts.flatMap(({ ReadOnly, Target = '' }) => (ReadOnly && !Target.endsWith('.sock') ? trimFolder(Target) : []));

/** Captures an absolute path, also that of a `file:` URL. One with a variable or a pattern in it has no known end. */
const absolutePath = /(?:file:\/\/|(?<![\w./}-]))(\/\w[\w./-]*)(?![\w./$*{-])/g;
/** Captures a path that a script tests, and so may do without. */
const testedPath = /(?:\[|\btest) (?:! )?-[defrs] ["']?(\/[\w./-]+)/g;

/** Maps each path in a service's settings to the variable that has it. A path in a command has none. */
function findNamedPaths(container: ContainerSpec): Map<string, string> {
  const script = [commandLineOf(container), ...(container.Healthcheck?.Test ?? [])].join(' ');
  const variables = (container.Env ?? []).map((pair) => pair.split(/=(.*)/s, 2));

  const paths = new Map<string, string>();
  for (const [variable = '', text = ''] of [['', script], ...variables])
    for (const [, path] of text.matchAll(absolutePath)) paths.set(trimFolder(path), variable);

  for (const [, path] of script.matchAll(testedPath)) paths.delete(trimFolder(path));
  return paths;
}
