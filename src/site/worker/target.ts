import { anyMystery, drawMysteryNumber, mysteryName } from '../../views/course/mystery-name';
import { t } from '../../views/model/l10n';
import { fromFile } from '../../views/sharing/file';
import { fromLink } from '../link';
import type { Replacement } from '../protocol';
import { makeEmptyJournal } from './cluster';

export interface TargetSwarm {
  readonly journal: string;
  /** The swarm's name in the list of histories. */
  readonly name: string;
  readonly moment?: string | undefined;
}

/** Old links name a lesson on lost large packets, and this mystery has that cause. */
const successors = new Map([['broken-network', mysteryName(8)]]);

type Target = TargetSwarm | { readonly lesson: string };

/**
 * Returns the swarm or the lesson that a request asks for, or undefined for a link that names neither. Throws if a
 * link or a file is damaged.
 */
export async function readTarget(request: Replacement, runningLesson?: string): Promise<Target | undefined> {
  if (request.kind === 'open') return readShared(request.file);
  if (request.kind === 'start over') return runningLesson === undefined ? makeEmpty() : { lesson: runningLesson };

  const linked = await fromLink(request.link);
  if (linked) return { ...readShared(linked.file), moment: linked.moment };

  const values = new URLSearchParams(request.link.replace(/^#/, ''));
  const lesson = values.get('lesson');
  if (lesson !== null)
    return { lesson: lesson === anyMystery ? mysteryName(drawMysteryNumber()) : (successors.get(lesson) ?? lesson) };
  return values.has('empty') ? makeEmpty() : undefined;
}

function readShared(file: Uint8Array): TargetSwarm {
  return { journal: fromFile(file).lines.join('\n'), name: t('a shared swarm') };
}

async function makeEmpty(): Promise<TargetSwarm> {
  return { journal: await makeEmptyJournal(), name: t('an empty swarm') };
}
