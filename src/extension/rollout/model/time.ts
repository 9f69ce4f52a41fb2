/** Formats milliseconds as a short Docker duration: `800ms`, `12.3s`, `2m5s`, `1h10m`. */
export function duration(milliseconds: number): string {
  if (milliseconds === 0) return '0s';
  if (milliseconds < 1_000) return `${Math.round(milliseconds)}ms`;
  if (milliseconds < 60_000) return `${Math.round(milliseconds / 100) / 10}s`;
  const seconds = Math.round(milliseconds / 1_000);
  const [hours, minutes, rest] = [Math.floor(seconds / 3600), Math.floor(seconds / 60) % 60, seconds % 60];
  if (hours > 0) return `${hours}h${minutes > 0 ? `${minutes}m` : ''}`;
  return `${minutes}m${rest > 0 ? `${rest}s` : ''}`;
}

const steps = [100, 200, 500, 1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1800, 3600, 7200, 21600, 86400].map(
  (step, index) => (index < 3 ? step : step * 1_000),
);

/** Returns round tick times from zero to `span`, with at most `maxTicks` intervals. */
export function ticks(span: number, maxTicks: number): number[] {
  const step = steps.find((candidate) => span / candidate <= Math.max(1, maxTicks)) ?? steps.at(-1)!;
  return Array.from({ length: Math.floor(span / step) + 1 }, (_, index) => index * step);
}
