// Says in one line how a service's settings change. The fields already hide their credentials.
import type { FieldChange } from '../compare/compare-stack';
import type { ShownChange } from './shown-changes';
import { cutToDifference, showFields } from './shown-changes';

const maxChanges = 8;
/** In characters. All of an added or removed value is news, so it gets more room than each side of a changed one. */
const room = { side: 64, whole: 200 };

/** Returns a text such as `image 1.4 → 1.5, + command --debug`, which is empty without a change. */
export function listChanges(fields: readonly FieldChange[]): string {
  const texts = showFields(fields.toSorted((a, b) => rankOf(a) - rankOf(b))).map(describeChange);
  if (texts.length <= maxChanges) return texts.join(', ');

  return `${texts.slice(0, maxChanges - 1).join(', ')}, and ${texts.length - maxChanges + 1} more changes`;
}

/** The image comes first. Variables and labels come last, because they would crowd out the rest. */
function rankOf({ path }: FieldChange): number {
  if (path[0] === 'image') return 0;
  return path.includes('environment') || path.includes('labels') ? 2 : 1;
}

/** The sections whose entries are named by their key alone. */
const nouns: Readonly<Record<string, string>> = { environment: 'variable', labels: 'label', networks: 'network' };

function describeChange(change: ShownChange): string {
  const path = change.path[0] === 'deploy' ? change.path.slice(1) : change.path;
  const [section = '', ...rest] = path;
  const noun = rest.length === 1 && Object.hasOwn(nouns, section) ? nouns[section] : undefined;
  const name = noun ? `${noun} ${rest[0]}` : path.join('.');
  if (change.renewed !== undefined) return `${name} ${change.renewed} has new contents`;
  if (change.before === change.after) return `${name} changes`;

  const hasBothSides = change.before !== undefined && change.after !== undefined;
  const own = section === 'image' ? dropSharedRepository(change) : change;
  const { before, after } = cutToDifference(own, hasBothSides ? room.side : room.whole);
  if (hasBothSides) return `${name} ${before || '(empty)'} → ${after || '(empty)'}`;

  const sign = after === undefined ? '-' : '+';
  return noun ? `${sign} ${name}` : `${sign} ${name} ${after || before || '(empty)'}`;
}

const repositoryAndColon = /^[^@]*:(?=[^/:]*(?:@|$))/;

function dropSharedRepository(change: ShownChange): ShownChange {
  const { path, before, after } = change;
  const [repository = ''] = repositoryAndColon.exec(before ?? '') ?? [];
  if (!after?.startsWith(repository)) return change;

  return { path, before: before?.slice(repository.length), after: after.slice(repository.length) };
}
