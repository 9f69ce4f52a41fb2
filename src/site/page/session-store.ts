import { areKeptFiles } from '../../client/user-files/kept-files';
import { isRecord } from '../../formats/collections';
import type { KeptLesson, KeptTab } from '../protocol';

/** The storage key under which this tab's swarm and lesson survive a reload. */
const key = 'swarmscope.swarm';
/** The names of the finished lessons are in the browser's lasting storage, which all tabs share. */
const finishedKey = 'swarmscope.finishedLessons';

/**
 * Stores the tab with the current URL fragment, so that a reload doesn't follow that link again. Returns false if the
 * storage is full or disabled.
 */
export function storeTab({ finished = [], lacksFiles, ...kept }: KeptTab): boolean {
  storeFinished(finished);
  if (tryToStore(kept)) return !lacksFiles;

  // The user's own swarms and files come first, and an older journal would be wrong.
  const { journal, histories, files, lesson } = kept;
  const parts = [
    { journal, histories, files, lesson },
    { journal, histories, files },
    { journal, files },
    { journal, histories },
    { journal },
    { histories, files },
    { histories },
    {},
  ];
  parts.some(tryToStore);
  return false;
}

function storeFinished(finished: readonly string[]): void {
  if (finished.length === 0) return;

  const ofOtherTabs = readFinished().filter((name) => !finished.includes(name));
  try {
    localStorage.setItem(finishedKey, JSON.stringify([...ofOtherTabs, ...finished]));
  } catch {
    // Without that storage, the marks last until the next reload.
  }
}

function readFinished(): string[] {
  try {
    const stored: unknown = JSON.parse(localStorage.getItem(finishedKey) ?? '[]');
    return Array.isArray(stored) ? stored.filter((name) => typeof name === 'string') : [];
  } catch {
    return [];
  }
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
    const { link, journal, histories, lesson, leftLessons, files } = stored;
    const kept = {
      histories: areTexts(histories) ? histories : undefined,
      leftLessons: Array.isArray(leftLessons) ? leftLessons.filter(isKeptLesson) : undefined,
      files: areKeptFiles(files) ? files : undefined,
      finished: readFinished(),
    };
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
