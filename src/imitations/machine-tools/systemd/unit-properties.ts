import type { Process } from '../../../simulation/unix';
import { controlFolder, effectiveUnitPath, splitUnitArguments, unitFileName, unitSettingValues } from './units';

/** The properties of `systemctl show` that come from a unit's settings, with their defaults, in systemd's order. */
const defaults =
  `Type=simple Restart=no RestartUSec=100ms TimeoutStartUSec=90 TimeoutStopUSec=90 RemainAfterExit=no MainPID=0
  Result=success NRestarts=0 ExecMainStatus=0 ExecStart= MemoryCurrent= Delegate=no CPUQuotaPerSecUSec=infinity MemoryMin=0 MemoryLow=0
  MemoryHigh=infinity MemoryMax=infinity MemorySwapMax=infinity MemoryLimit=infinity TasksMax= Environment= LimitCORE=infinity
  LimitNOFILE=524288 LimitNPROC= WorkingDirectory= OOMScoreAdjust=0 User= Group= KillMode=control-group`
    .split(/\s+/)
    .map((pair) => pair.split('=') as [string, string]);

/** The number of seconds in each time unit. */
const spans = { h: 3_600, min: 60, s: 1, ms: 0.001 };

/** Formats a time span such as `90` or `2m` as systemd prints it. */
function spanOf(text: string): string {
  let rest = 0;
  for (const [, count, unit] of text.matchAll(/([\d.]+) *(ms|[hms]|)/g))
    rest += Math.round(Number(count) * 1_000 * (spans[unit!.replace(/^m$/, 'min') as 'h'] ?? 1));
  const parts = Object.entries(spans).flatMap(([unit, seconds]) => {
    const count = Math.floor(rest / (seconds * 1_000));
    rest -= count * seconds * 1_000;
    return count > 0 ? `${count}${unit}` : [];
  });
  return text === 'infinity' ? text : parts.join(' ') || '0';
}

/** Converts a setting's value to the form that `systemctl show` prints. */
function shownValue(name: string, text: string): string {
  const [, count, unit] = /^([\d.]+)([KMGT])$/.exec(text) ?? [];
  if (name.startsWith('Memory') && unit) return `${Math.floor(Number(count) * 1_024 ** ('KMGT'.indexOf(unit) + 1))}`;
  if (name.startsWith('Limit')) return text.replace(/.*:/, '');
  if (name.startsWith('Timeout') && text === '0') return 'infinity';
  if (name.endsWith('USec')) return spanOf(text.endsWith('%') ? `${Number.parseFloat(text) / 100}` : text);
  if (/^(?:Delegate|RemainAfterExit)$/.test(name)) return /^(?:no|false|off|0)$/.test(text) ? 'no' : 'yes';
  if (name !== 'ExecStart' || text === '') return text;
  const words = splitUnitArguments(text.replace(/^[-+!]+/, ''));
  const rest = 'start_time=[n/a] ; stop_time=[n/a] ; pid=0 ; code=(null) ; status=0/0';
  return `{ path=${words[0]} ; argv[]=${words.join(' ')} ; ignore_errors=${text.startsWith('-') ? 'yes' : 'no'} ; ${rest} }`;
}

/** Returns the properties that a service's unit files define. Other kinds of unit have none. */
export function serviceProperties(process: Process, unit: string): Readonly<Record<string, string>> {
  if (!unitFileName(unit).endsWith('.service')) return {};
  const values = (name: string) => unitSettingValues(process, unit, name, effectiveUnitPath(process, unit));
  const isOnce = values('Type').at(-1) === 'oneshot';
  const entries = defaults.map(([name, usual]) => {
    if (name === 'Environment') {
      const pairs = new Map(
        values(name)
          .flatMap(splitUnitArguments)
          .map((pair) => [pair.split('=')[0], pair]),
      );
      return [name, [...pairs.values()].map((pair) => (/[\s*]/.test(pair) ? `"${pair}"` : pair)).join(' ')];
    }
    const setting = name.replace('PerSecUSec', '').replace('USec', 'Sec');
    const given = values(setting.replace(/(?<=^Timeout)(Start|Stop)/, '(?:$1)?')).at(-1);
    return [name, shownValue(name, given ?? (isOnce && name === 'TimeoutStartUSec' ? '0' : usual))];
  });
  return Object.fromEntries(entries);
}

/** Runs `systemctl set-property UNIT NAME=VALUE...`, which writes one drop-in file per property. */
export function setProperties({ fs }: Process, unit: string, pairs: readonly string[]): void {
  const folder = `${controlFolder}/${unitFileName(unit)}.d`;
  if (!fs.isFolder(folder)) fs.makeFolder(folder);
  for (const pair of pairs.filter((one) => /^\w+=/.test(one)))
    fs.write(`${folder}/50-${pair.split('=')[0]}.conf`, `[Service]\n${pair}\n`);
}
