import type { LabClock } from '../../api';
import { writeMoment } from '../../simulation/engine/past/moment';
import { parseTimestamp } from '../../simulation/runtime';
import type { ViewContext } from '../view-context';

/** Pauses or resumes time, or changes its speed. In the past, it controls playback instead. */
export async function setPace(shown: ViewContext, change: { paused?: boolean; speed?: number }): Promise<LabClock> {
  const { travel, model } = shown;
  if (travel.moment !== undefined && model.clock) {
    if (change.speed !== undefined) travel.speed = change.speed;
    if (change.paused === false) travel.play();
    else if (change.paused) travel.pause();
    return model.clock;
  }
  const clock = await shown.client.lab.setClock(change);
  model.setClock(clock);
  return clock;
}

/** Advances virtual time to the next event, or by some milliseconds, and then pauses. */
export async function stepTime(shown: ViewContext, milliseconds?: number): Promise<LabClock> {
  const { travel, model } = shown;
  if (travel.moment !== undefined && model.clock) {
    if (milliseconds === undefined) await travel.step(1);
    else await travel.goTo(writeMoment({ t: parseTimestamp(model.clock.now) + Math.round(milliseconds * 1_000) }));
    return model.clock;
  }
  const clock = await shown.client.lab.step(milliseconds === undefined ? {} : { milliseconds });
  model.setClock(clock);
  return clock;
}
