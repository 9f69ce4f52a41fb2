const prefixes = 'kmgtp';

/** Parses a memory size (`512m`, `1.5 GiB`) into bytes. Throws the docker command's error messages. */
export function parseSize(text: string): number {
  const last = text.search(/[\d. ][^\d. ]*$/);
  if (last < 0) throw new Error(`invalid size: '${text}'`);
  const amount = text.slice(0, text[last] === ' ' ? last : last + 1);
  const size = Number(amount);
  if (!/^[-+]?(\d+\.?\d*|\.\d+)$/.test(amount)) {
    throw new Error(`strconv.ParseFloat: parsing ${JSON.stringify(amount)}: invalid syntax`);
  }
  if (size < 0) throw new Error(`invalid size: '${text}'`);
  const suffix = text.slice(last + 1).toLowerCase();
  if (suffix === '' || suffix === 'b') return Math.trunc(size);
  const power = prefixes.indexOf(suffix[0]!) + 1;
  if (power === 0 || !['', 'b', 'ib'].includes(suffix.slice(1))) throw new Error(`invalid suffix: '${suffix}'`);
  return Math.trunc(size * 1024 ** power);
}

/** Parses a number of CPUs (`0.5`) into nano-CPUs. Throws the docker command's error messages. */
export function parseCpus(text: string): number {
  const match = /^([-+]?)(\d*)(?:\.(\d*))?(?:e([-+]?\d+))?$/i.exec(text);
  if (!match || !/\d/.test(text)) throw new Error(`failed to parse ${text} as a rational number`);
  const nano = Number(text) * 1e9;
  const rounded = Math.round(nano);
  if (Math.abs(nano - rounded) > 1e-6 * Math.max(1, Math.abs(nano)) || (nano !== 0 && rounded === 0)) {
    throw new Error('value is too precise');
  }
  return rounded;
}

/** Formats nano-CPUs as `--limit-cpu` takes them: `0.5`. */
export function formatCpus(nano: number): string {
  return String(nano / 1e9);
}

/** Formats bytes as the docker command does: `50MiB`. */
export function formatSize(bytes: number): string {
  const units = ['B', 'KiB', 'MiB', 'GiB', 'TiB', 'PiB'];
  let value = bytes;
  let unit = 0;
  while (Math.abs(value) >= 1024 && unit < units.length - 1) {
    value /= 1024;
    unit++;
  }
  return `${Number(value.toPrecision(4))}${units[unit]}`;
}
