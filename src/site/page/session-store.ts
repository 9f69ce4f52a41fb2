import { isRecord } from '../../formats/collections';
import type { KeptLesson, KeptTab } from '../protocol';

/** The storage key under which this tab's swarm and lesson survive a reload. */
const key = 'swarmscope.swarm';

/**
 * Stores the tab with the current URL fragment, so that a reload doesn't follow that link again. Returns false if the
 * storage is full or disabled.
 */
export function storeTab(kept: KeptTab): boolean {
  const { journal, histories } = kept;
  if (tryToStore(kept)) return true;

  // The user's own swarms come first, and an older journal would be wrong.
  if (!tryToStore({ journal, histories }) && !tryToStore({ journal }) && !tryToStore({ histories })) tryToStore({});
  return false;
}

function tryToStore(kept: KeptTab): boolean {
  try {
    sessionStorage.setItem(key, JSON.stringify({ link: location.hash, ...kept }));
    return true;
  } catch {
    return false;
  }
}

/** Returns what the tab has stored, and the URL fragment that it had then. */
export function readStoredTab(): { readonly link?: unknown; readonly kept: KeptTab } {
  try {
    const stored = JSON.parse(sessionStorage.getItem(key) ?? '{}') as Record<string, unknown>;
    const { link, journal, histories, lesson } = stored;
    const kept = { histories: areTexts(histories) ? histories : undefined };
    if (typeof journal !== 'string') return { kept };

    return { link, kept: { ...kept, journal, lesson: isKeptLesson(lesson) ? lesson : undefined } };
  } catch {
    return { kept: {} };
  }
}

const areTexts = (value: unknown): value is Record<string, string> =>
  isRecord(value) && Object.values(value).every((text) => typeof text === 'string');

function isKeptLesson(value: unknown): value is KeptLesson {
  const { id, done, journal } = (value ?? {}) as Record<string, unknown>;
  return typeof id === 'string' && typeof done === 'number' && done >= 0 && typeof journal === 'string';
}
