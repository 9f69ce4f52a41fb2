import type { Micros } from '../../../runtime';
import { second, timestamp } from '../../../runtime';
import type { Program } from '../../process';
import type { ProcessEntry } from '../../process-table';

/** Formats the load averages over 1, 5 and 15 minutes, which rise from the start of each busy process. */
export function loadAverages(entries: readonly ProcessEntry[], now: Micros): string {
  const over = (span: Micros): number =>
    entries.reduce(
      (all, { load, started }) => all + (load ? load.wanted * (1 - Math.exp((started - now) / span)) : 0),
      0,
    );
  return [1, 5, 15].map((minutes) => over(minutes * 60 * second).toFixed(2)).join(', ');
}

/** `uptime` reports the age of the container's first process as the uptime. */
export const uptime: Program = ({ argv, sim, processes, stdout }) => {
  const started = processes.get(1)?.started ?? sim.now;
  if (argv[1] === '-s' || argv[1] === '--since') {
    stdout(`${timestamp(started).slice(0, 19).replace('T', ' ')}\n`);
    return 0;
  }
  const minutes = Math.floor((sim.now - started) / (60 * second));
  const [days, hours, rest] = [Math.floor(minutes / 1_440), Math.floor(minutes / 60) % 24, minutes % 60];
  if (argv[1] === '-p' || argv[1] === '--pretty') {
    const parts = [
      [days, 'day'],
      [hours, 'hour'],
      [rest, 'minute'],
    ] as const;
    const told = parts.filter(([count, name]) => count > 0 || (name === 'minute' && minutes === 0));
    stdout(`up ${told.map(([count, name]) => `${count} ${name}${count === 1 ? '' : 's'}`).join(', ')}\n`);
    return 0;
  }
  const since = `${days > 0 ? `${days} day${days === 1 ? '' : 's'}, ` : ''}${hours > 0 ? `${String(hours).padStart(2)}:${String(rest).padStart(2, '0')}` : `${rest} min`}`;
  stdout(
    ` ${timestamp(sim.now).slice(11, 19)} up ${since},  0 users,  load average: ${loadAverages(processes.list(), sim.now)}\n`,
  );
  return 0;
};
