import type { Files } from '../../../simulation/unix/files';
import { keepFacts } from '../../../simulation/unix/files';

/** One moment on the host's clock (`here`) and on the virtual clock (`there`), in milliseconds. */
interface ClockPair {
  readonly here: number;
  readonly there: number;
}

/** A file system's clock lags by at most this many milliseconds. */
const maxFileClockLag = 10;
/** Two clocks count as in step if they drift by no more than this many milliseconds. */
const driftTolerance = 20;

/** Returns how far the two clocks drifted apart between two moments. */
const drift = (first: ClockPair, other: ClockPair): number =>
  Math.abs(other.there - first.there - (other.here - first.here));

/**
 * Wraps files so that their times follow another clock: new writes get that clock's current time, and older files keep
 * their age. So `find -mtime +7` finds the same files in a simulation as on the host.
 */
export function withVirtualTimes(files: Files, now: () => number): Files {
  const moments: ClockPair[] = [];
  let written: ClockPair | undefined;
  const note = (moment: ClockPair): void => {
    const last = moments.at(-1);
    if (!last || drift(last, moment) > driftTolerance) moments.push(moment);
  };
  const begin = (): void => {
    if (moments.length === 0) note({ here: Date.now() - maxFileClockLag, there: now() });
  };
  const converted = (time: number, from: keyof ClockPair, to: keyof ClockPair): number => {
    begin();
    const { [from]: own, [to]: other } = moments.findLast((moment) => moment[from] <= time) ?? moments[0]!;
    return other + time - own;
  };
  /** Wraps a write to record the file system's own timestamp, since a later `stat` returns that. */
  const noted =
    <Values extends unknown[]>(work: (path: string, ...values: Values) => void) =>
    (path: string, ...values: Values): void => {
      begin();
      work(path, ...values);
      const facts = files.stat(path);
      if (!facts) return;
      let moment: ClockPair = { here: facts.modified / 1_000, there: now() };
      // Gives the file a later real timestamp if it equals the previous write's. The file system's clock ticks only
      // every few milliseconds, during which an hour of virtual time may pass.
      if (written && moment.here <= written.here && drift(written, moment) > driftTolerance) {
        moment = { here: written.here + 1, there: moment.there };
        keepFacts(files, path, { modified: moment.here * 1_000 });
      }
      written = moment;
      note(moment);
    };
  return {
    ...files,
    write: noted(files.write),
    makeFolder: noted(files.makeFolder),
    ...(files.append && { append: noted(files.append) }),
    stat(path, link) {
      const facts = files.stat(path, link);
      if (!facts) return undefined;
      const shown = converted(facts.modified / 1_000, 'here', 'there');
      const isPast = facts.modified / 1_000 <= Date.now() + maxFileClockLag;
      return { ...facts, modified: Math.round(isPast ? Math.min(shown, now()) : shown) * 1_000 };
    },
    change: (path, { modified, ...facts }) =>
      files.change(path, {
        ...facts,
        ...(modified !== undefined && { modified: converted(modified / 1_000, 'there', 'here') * 1_000 }),
      }),
  };
}
