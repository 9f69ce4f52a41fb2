import type { Micros } from '../../simulation/runtime';
import { millisecond, second } from '../../simulation/runtime';
import { namedArgument } from './conf';

export interface Backend {
  readonly address: string | undefined;
  readonly port: number;
  /** The arguments of the upstream's `server` directive. */
  readonly args: readonly string[];
}

const units = { ms: millisecond, s: second, m: 60 * second, h: 3_600 * second, d: 86_400 * second };

/** Parses a duration such as `10`, `500ms` or `1m30s`. */
export function parseNginxDuration(text = ''): Micros | undefined {
  const parts = [...text.matchAll(/(\d+)(ms|[smhd])?/g)];
  const times = parts.map(([, number, unit = 's']) => Number(number) * units[unit as keyof typeof units]);
  return times.length > 0 ? times.reduce((sum, time) => sum + time) : undefined;
}

/** Counts upstream failures. nginx skips a server for `fail_timeout` once it has failed `max_fails` times. */
export class UpstreamFailures {
  readonly #counts = new Map<string, { readonly count: number; readonly at: Micros }>();

  isOut(group: string, { address, port, args }: Backend, now: Micros): boolean {
    const { count = 0, at = 0 } = this.#counts.get(`${group} ${address}:${port}`) ?? {};
    const most = Number(namedArgument(args, 'max_fails') || 1);
    return (
      most > 0 && count >= most && now - at <= (parseNginxDuration(namedArgument(args, 'fail_timeout')) ?? 10 * second)
    );
  }

  note(group: string, { address, port }: Omit<Backend, 'args'>, hasFailed: boolean, now: Micros): void {
    const key = `${group} ${address}:${port}`;
    if (hasFailed) this.#counts.set(key, { count: (this.#counts.get(key)?.count ?? 0) + 1, at: now });
    else this.#counts.delete(key);
  }
}
