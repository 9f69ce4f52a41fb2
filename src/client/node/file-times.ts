import type { Files } from '../../unix/files';
import { keepFacts } from '../../unix/files';

/** One moment on the host's clock (`here`) and on the virtual clock (`there`), in milliseconds. */
interface Moment {
  readonly here: number;
  readonly there: number;
}

/** A file system's clock lags by at most this many milliseconds. */
const behind = 10;
/** Two clocks count as in step if they drift by no more than this many milliseconds. */
const alike = 20;

/** Returns how far the two clocks drifted apart between two moments. */
const distance = (one: Moment, other: Moment): number => Math.abs(other.there - one.there - (other.here - one.here));

/**
 * Wraps files so that their times follow another clock: new writes get that clock's current time, and older files keep
 * their age. So `find -mtime +7` finds the same files in a simulation as on the host.
 */
export function filesInTime(files: Files, now: () => number): Files {
  const moments: Moment[] = [];
  let written: Moment | undefined;
  const note = (moment: Moment): void => {
    const last = moments.at(-1);
    if (!last || distance(last, moment) > alike) moments.push(moment);
  };
  const begin = (): void => {
    if (moments.length === 0) note({ here: Date.now() - behind, there: now() });
  };
  const converted = (time: number, from: keyof Moment, to: keyof Moment): number => {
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
      let moment: Moment = { here: facts.modified / 1_000, there: now() };
      // The file system's clock ticks every few milliseconds, in which an hour of virtual time may pass.
      if (written && moment.here <= written.here && distance(written, moment) > alike) {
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
      const isPast = facts.modified / 1_000 <= Date.now() + behind;
      return { ...facts, modified: Math.round(isPast ? Math.min(shown, now()) : shown) * 1_000 };
    },
    change: (path, { modified, ...facts }) =>
      files.change(path, {
        ...facts,
        ...(modified !== undefined && { modified: converted(modified / 1_000, 'there', 'here') * 1_000 }),
      }),
  };
}
