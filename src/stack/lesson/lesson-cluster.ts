import { defaultConfig } from '../../engine/config';
import { behaviour } from '../../engine/journal/behaviour';
import { journalVersion } from '../../engine/journal/format';
import type { Micros } from '../../sim';
import type { Lesson } from './lesson';

/** Returns the journal of a lesson's initial cluster, for `client.lab.loadJournal`. */
export function lessonJournal({ cluster }: Lesson, start: Micros): string {
  return JSON.stringify({ swarmscope: journalVersion, behaviour, config: { ...defaultConfig, start, ...cluster } });
}
