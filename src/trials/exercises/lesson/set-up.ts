import type { EngineClient } from '../../../client/engine-client';
import type { Lesson } from './lesson';

/** The simulated milliseconds that a lesson's setup gets to pull its images and start its tasks. */
export const settlingTime = 120_000;

/** Prepares a lesson's new swarm, and skips the time until its tasks run. `run` runs commands in an unseen shell. */
export async function setUpLesson(
  { setup }: Lesson,
  { lab }: EngineClient,
  run: (commands: string) => Promise<unknown>,
): Promise<void> {
  if (setup === undefined) return;

  await run(setup);
  await lab.step({ milliseconds: settlingTime });
  await lab.setClock({ paused: false });
}
