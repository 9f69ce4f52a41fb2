import { describedImage } from '../../stack/checks/discovery/served-ports';
import { serviceFacts } from '../../stack/checks/effective-service';
import { say } from '../../stack/checks/file-problem';
import type { ComposeService, FileReference } from '../../stack/compose/types';
import { hasUnknownPart } from '../../stack/compose/unknown';
import { editFix } from '../../stack/fixes/fix';
import type { Cause } from '../cause';
import type { Report } from '../check/report';
import type { FileFacts } from '../in-files';

export const unreadableSecret: Cause = {
  code: 'unreadable-secret',
  provenBy: 'files',
  errorTexts: [/\/run\/secrets\/[\w.-]+['"]?: permission denied|permission denied(?::|, open) '\/run\/secrets\//i],
  level: 'harm',
  mayExplainFailure: true,
  inFiles: checkFileModes,
  page: {
    title: 'The user of the service can’t read this secret or config',
    what: 'The process gets "Permission denied". It exits with an error, or starts without the file.',
    rule: 'The mounted file belongs to root unless `uid` and `gid` name another owner. Its `mode` is 0444 by default. Docker reads a mode as an octal number only if it starts with a zero.',
    fix: 'Make the container’s user the file’s owner with `uid`, or remove `mode`.',
    example: 'user: "1000"\nsecrets:\n  - {source: key, uid: "1000", mode: 0400}',
  },
};

/** The account that a container runs as. An ID is undefined if only the image knows it. */
interface Account {
  readonly name: string;
  readonly uid: number | undefined;
  readonly gid: number | undefined;
}

function checkFileModes({ view: stack }: FileFacts, report: Report): void {
  for (const [name, service] of stack.services) {
    const account = accountOf(service);
    if (!account) continue;

    for (const list of ['secrets', 'configs'] as const) {
      for (const reference of service[list] ?? []) {
        if (mayRead(account, reference)) continue;
        const { view, path } = stack.itemOf(name, list, reference);
        const [mode, uid] = [
          [...path, 'mode'],
          [...path, 'uid'],
        ];
        const message = say(
          '"{0}" runs as the user {1}, which can’t read "{2}": the file has the mode {3} and the owner {4}.',
          name,
          account.name,
          reference.source ?? '',
          reference.mode!.toString(8).padStart(4, '0'),
          reference.uid ?? 'root',
        );
        const title = say('Make the user {0} the file’s owner', account.name);
        const give = editFix(view.sourceOf(mode), title, (yaml) => yaml.set(uid, String(account.uid)));
        const helps = account.uid !== undefined && (reference.mode! & 0o400) !== 0;
        report.add(view, mode, 'harm', message, { fixes: helps ? [give] : [] });
      }
    }
  }
}

const numberOf = (text = ''): number | undefined => (/^\d+$/.test(text) ? Number(text) : undefined);

/**
 * Returns a service's account, or undefined for root, which reads every file, and for a user set by an unset variable.
 */
function accountOf(service: ComposeService): Account | undefined {
  const image = describedImage(service);
  const { user } = serviceFacts(service);
  const [name = '', group] = (
    service.user ??
    (user?.source.kind === 'other-tag' ? undefined : user?.value) ??
    ''
  ).split(':');
  if (!/^[\w.-]+$/.test(name) || hasUnknownPart(name) || name === 'root' || numberOf(name) === 0) return undefined;
  const accounts = Object.entries(image?.accounts ?? {}).map(([key, numbers]) => [key, ...numbers.split(':')]);
  const [, uid = name, gid = uid] = accounts.find(([key, number]) => key === name || number === name) ?? [];
  const isListed = accounts.some((account) => account[1] === uid);
  // A user ID that the image's /etc/passwd doesn't list gets root's group.
  return { name, uid: numberOf(uid), gid: numberOf(group === 'root' ? '0' : (group ?? (isListed ? gid : ''))) };
}

/**
 * Returns false only if the user surely can't read the file. The owner's bits apply first, then the group's, then the
 * others'.
 */
function mayRead(account: Account, { uid = '0', gid = '0', mode = 0o444 }: FileReference): boolean {
  const [owner, group] = [numberOf(uid), numberOf(gid)];
  if (owner === undefined || group === undefined) return true;
  if (account.uid === owner) return (mode & 0o400) !== 0;
  const mayOwn = account.uid === undefined && owner !== 0;
  const mayBeInGroup = account.gid === undefined || account.gid === group;
  return (mode & ((mayOwn ? 0o400 : 0) | (mayBeInGroup ? 0o040 : 0) | (account.gid === group ? 0 : 0o004))) !== 0;
}
