// A task's error after a failed pull. Docker 29.6 reports a refused login, and 29.7 each error of the registry.
// Earlier engines only say "No such image".

/** `image` stands for a wrong name, and for the errors that don't tell a wrong name from other causes. */
export type PullError = 'login' | 'limit' | 'unreachable' | 'image';

/** The forms of the classic image store, and then those of containerd's. */
export const pullErrorForm = new RegExp(
  [
    'No such image',
    'pull access denied',
    'manifest (?:for .* not found|unknown)',
    String.raw`^repository \S+ not found`,
    '^(?:unauthorized|denied|toomanyrequests): ',
    '(?:Get|Head) "https?://[^"/]+/v2/',
    'error pulling image configuration',
    'error from registry: ',
    'failed to resolve reference',
    'failed to copy: httpRead',
    '^(?:authentication required|requested access to the resource is denied) - ',
  ].join('|'),
  'i',
);

const quoted = /"[^"]*"|https?:\/\/\S+/g;

/** The first match decides. Docker Hub denies a wrong name just as it denies a missing login. */
const causes: readonly (readonly [RegExp, PullError])[] = [
  [/No such image|repository does not exist|not found|manifest unknown/i, 'image'],
  [/too ?many ?requests|rate limit/i, 'limit'],
  [/dial tcp|timeout|deadline exceeded|x509|HTTP response to HTTPS|connection reset/i, 'unreachable'],
  [/unauthorized|denied|forbidden|authentication required|authorization failed|no basic auth/i, 'login'],
];

/** Returns why a task's image wasn't pulled, or undefined if the error is about something else. */
export function pullErrorIn(error: string): PullError | undefined {
  if (!pullErrorForm.test(error)) return undefined;

  // The image's own name may have any of the words.
  const words = error.replace(quoted, '');
  return causes.find(([sign]) => sign.test(words))?.[1] ?? 'image';
}
