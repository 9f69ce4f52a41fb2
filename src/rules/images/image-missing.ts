import type { Task } from '../../api';
import { suggestImage } from '../../formats/image-names';
import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import { quoteIfNeeded } from '../../formats/words';
import type { Advice } from '../../observation/fixes';
import { changeFix, joinSentences } from '../../observation/fixes';
import { hadContainer } from '../../observation/history/tasks';
import type { Observation } from '../../observation/observation';
import { isRunning } from '../../observation/observation';
import type { ServiceView } from '../../observation/slots';
import { memoizeByObject } from '../../simulation/runtime/once';
import type { Cause } from '../cause';
import { isProvenBy } from '../cause';
import type { Symptom } from '../in-swarm';
import { diskFull } from '../tasks/disk-full';
import { withRestart } from '../tasks/given-up';
import { listNodesOf, rejectionOf } from '../tasks/rejections';
import { otherPlatform } from '../tasks/start-failed';
import { noRegistryAuth } from './no-registry-auth';
import { pullAdvice } from './pull-advice';

export const imageMissing: Cause = {
  code: 'image-missing',
  // The forms of the classic image store, and then those of containerd's.
  errorTexts: [
    /No such image|pull access denied|manifest (?:for .* not found|unknown)|^repository \S+ not found/i,
    /^(?:unauthorized|denied|toomanyrequests): |(?:Get|Head) "https?:\/\/[^"/]+\/v2\/|error pulling image configuration/i,
    /error from registry: |failed to resolve reference|failed to copy: httpRead/i,
    /^(?:authentication required|requested access to the resource is denied) - /i,
  ],
  page: {
    title: 'A node can’t pull an image',
    what: 'A node rejects tasks because it can’t get their image. Since Docker 29.7, the task has the registry’s own error. Earlier engines report "No such image" for a wrong name, for a missing login and for an unreachable registry alike.',
    details: [
      'A service stores the login of its last deployment with `--with-registry-auth`, and no command shows it. Once that token has expired, a registry refuses even a public image. `docker service update --with-registry-auth SERVICE` replaces the login.',
    ],
    sample: "The image registry.example.com/web:2 of shop_web can't be pulled on node-2.",
    fix: 'Check the name and the tag of the image. For a private image, run `docker login` and deploy with `--with-registry-auth`. Running `docker pull IMAGE` on the node shows the real error.',
    manual: 'doctor.md#problems',
  },
  layer: 'containers',
  inTasks: findFailedPull,
};

/** `image` stands for a wrong name, and for the errors that don't tell a wrong name from other causes. */
export type PullError = 'login' | 'stored-login' | 'limit' | 'unreachable' | 'image';

const quoted = /"[^"]*"|https?:\/\/\S+/g;

/** The first match decides. Docker Hub denies a wrong name just as it denies a missing login. */
const pullErrors: readonly (readonly [RegExp, PullError])[] = [
  // Only a login that was sent can be wrong.
  [
    /(?:incorrect|invalid) username(?: or |\/)password|token (?:has |is )?expired|bad credentials|HTTP Basic: Access denied/i,
    'stored-login',
  ],
  [/No such image|repository does not exist|not found|manifest unknown/i, 'image'],
  [/too ?many ?requests|rate limit/i, 'limit'],
  [/dial tcp|timeout|deadline exceeded|x509|HTTP response to HTTPS|connection reset/i, 'unreachable'],
  [/unauthorized|denied|forbidden|authentication required|authorization failed|no basic auth/i, 'login'],
];

/** Returns why a task's image wasn't pulled, or undefined if the error is about something else. */
export function pullErrorIn(error: string): PullError | undefined {
  if (!isProvenBy(imageMissing, error)) return undefined;

  // The image's own name may have any of the words.
  const words = error.replace(quoted, '');
  return pullErrors.find(([sign]) => sign.test(words))?.[1] ?? 'image';
}

function findFailedPull(view: ServiceView): Symptom[] {
  const found = rejectionOf(view);
  const pull = found && pullErrorIn(found.error);
  // A pull also fails for an image that exists, but doesn't suit the node or its disk.
  if (!found || !pull || otherPlatform.test(found.error) || isProvenBy(diskFull, found.error)) return [];

  const { last, error, nodes, level, evidence } = found;
  const [tagged = ''] = last.Spec.ContainerSpec?.Image?.split('@') ?? [];
  const kind = pull === 'login' && wasPulledBefore(last, view) ? 'stored-login' : pull;
  const words =
    kind === 'image'
      ? missingImage(last, nodes, view)
      : { message: cannotPull(tagged, view.name, nodes), ...pullAdvice(kind, nodes, view.name) };
  return [withRestart(view, { level, evidence, cause: error, ...words })];
}

/**
 * True if a service has run the very image that its registry refuses now, and the registry got a login. Only an image
 * from a registry has a digest.
 */
function wasPulledBefore({ Spec, Status }: Task, { slots }: ServiceView): boolean {
  const image = Spec.ContainerSpec?.Image ?? '';
  if (!image.includes('@') || isProvenBy(noRegistryAuth, Status.Err ?? '')) return false;

  return slots.some(({ tasks }) =>
    tasks.some((task) => hadContainer(task) && task.Spec.ContainerSpec?.Image === image),
  );
}

const cannotPull = (tagged: string, name: string, nodes: string): Message =>
  say("The image {0} of {1} can't be pulled on {2}.", tagged, name, nodes);

const startedByImage = memoizeByObject(({ tasks = [] }: Observation) =>
  Map.groupBy(tasks.filter(hadContainer), ({ Spec }) => Spec.ContainerSpec?.Image),
);

/**
 * Explains a failed pull whose error doesn't tell the cause, such as "No such image". Only other evidence can show that
 * the name is right.
 */
function missingImage(task: Task, nodes: string, view: ServiceView): Omit<Symptom, 'level' | 'evidence'> {
  const { name, swarm } = view;
  const image = task.Spec.ContainerSpec?.Image ?? '';
  const [tagged = '', digest] = image.split('@');
  const usual = {
    message: cannotPull(tagged, name, nodes),
    fix: say(
      'Check the name and the tag of the image. For a private registry, log in and deploy with --with-registry-auth.',
    ),
    reason: say('no such image'),
  };
  const started = startedByImage(swarm).get(image) ?? [];
  if (!digest && started.length === 0) return { ...usual, ...nameFix(tagged, usual.fix, view) };
  const pull = (fix: Message) => ({
    fix: joinSentences(fix, say('Run docker pull on {0} to see the actual error.', nodes)),
    command: `docker pull ${quoteIfNeeded(image)}`,
  });
  // A spec without platforms suggests that the registry didn't find the image, because the docker command adds them
  // from its answer.
  if (started.length === 0 && !task.Spec.Placement?.Platforms?.length)
    return { ...usual, ...pull(say("Check that the registry is reachable, and that it has the image's digest.")) };
  const running = listNodesOf(
    started.filter((other) => isRunning(other) && other.NodeID !== task.NodeID),
    swarm,
  );
  const holders = running || listNodesOf(started, swarm);
  const fix = !digest
    ? say(
        "The image has no digest, so it may exist only on {0}. If it is in a registry, then {1} has a full disk, can't reach the registry, or has no registry login.",
        holders,
        nodes,
      )
    : say(
        "The image name is correct, because Docker found this image in the registry before. Check that the registry is reachable and still has the image. Also check that the nodes have a login (--with-registry-auth), and that the disk of {0} isn't full.",
        nodes,
      );
  return {
    ...usual,
    ...pull(fix),
    cause: `${task.Status.Err} ${nodes}`,
    reason: say("{0} can't pull the image", nodes),
    ...(holders && {
      message: running
        ? say("{0} can't pull the image {1} of {2}, although the same image runs on {3}.", nodes, tagged, name, holders)
        : say(
            "{0} can't pull the image {1} of {2}, although the same image has run on {3}.",
            nodes,
            tagged,
            name,
            holders,
          ),
    }),
  };
}

/** Suggests the known image that a mistyped name resembles, or else a command in which the user fills in the image. */
function nameFix(image: string, fix: Message, view: ServiceView): Advice & Pick<Symptom, 'suggestedImage'> {
  const earlier = view.slots.flatMap(({ tasks }) => tasks.filter(hadContainer));
  const meant = suggestImage(
    image,
    earlier.map(({ Spec }) => Spec.ContainerSpec?.Image?.split('@')[0] ?? ''),
  );
  if (!meant) return changeFix(view, fix, { flags: '--with-registry-auth --image IMAGE', key: 'image' });

  const advice = changeFix(view, say('The image name is probably a typo for {0}.', meant), {
    flags: `--image ${quoteIfNeeded(meant)}`,
    edit: { image: meant },
    key: 'image',
    value: meant,
  });
  return { ...advice, suggestedImage: meant };
}
