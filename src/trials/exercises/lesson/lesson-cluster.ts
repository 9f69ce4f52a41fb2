import { defaultConfig } from '../../../simulation/engine/config';
import { behaviour } from '../../../simulation/engine/journal/behaviour';
import { journalVersion } from '../../../simulation/engine/journal/format';
import type { Micros } from '../../../simulation/runtime';
import type { Lesson } from './lesson';

/** Returns the journal of a lesson's initial cluster, for `client.lab.loadJournal`. */
export function lessonJournal({ cluster }: Lesson, start: Micros): string {
  return JSON.stringify({ swarmscope: journalVersion, behaviour, config: { ...defaultConfig, start, ...cluster } });
}
