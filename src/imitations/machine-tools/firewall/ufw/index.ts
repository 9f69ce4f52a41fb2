import { unitMark } from '../../../../formats/paths';
import type { Process, Program } from '../../../../simulation/unix';
import { hasPerson, readAnswer } from '../../../../simulation/unix/input';
import { readOptions } from '../../../../simulation/unix/options';
import type { Run } from '../../../../simulation/unix/run-command';
import { isInLogin } from '../../../shell-tools/login';
import { ownMachine } from '../../../shell-tools/own-machine';
import { applyFilter, openPorts } from '../packet-filter';
import { defaultsFile, isEnabled, rulesFiles, stateFile as state, toIptablesRules, ufwTargets } from './chains';
import type { Rule } from './rule';
import { byFamily, readRule, rulesIn, rulesText, throwUfwError, UfwError, ufwRuleCommand } from './rule';
import { ufwStatusTable, withKnownProfile, writtenProfiles } from './status';

/** Maps ufw's directions to the chain names in its policy file. */
const ways: Readonly<Record<string, string>> = { incoming: 'INPUT', outgoing: 'OUTPUT', routed: 'FORWARD' };

/** Returns the extra lines of `ufw status verbose`. */
function defaultsOf({ fs }: Process): string {
  const text = fs.read(defaultsFile) ?? '';
  const policies = Object.entries(ways).map(([way, chain]) => {
    const action = Object.keys(ufwTargets).find((one) => text.includes(`DEFAULT_${chain}_POLICY="${ufwTargets[one]}"`));
    return `${action ?? 'deny'} (${way})`;
  });
  const level = /^LOGLEVEL=(\w+)/m.exec(fs.read(state) ?? '')?.[1] ?? 'low';
  return `Logging: ${level === 'off' ? level : `on (${level})`}\nDefault: ${policies.join(', ')}\nNew profiles: skip\n`;
}

type Lists = Readonly<Record<4 | 6, Rule[]>>;

const hasSix = ({ fs }: Process): boolean => !/^IPV6="?no/m.test(fs.read(defaultsFile) ?? '');

/** Returns true if a rule covers all ports or the manager port, 2377. */
const coversControl = ({ to }: Rule): boolean => to.port + to.app === '' || to.port.includes('2377');
const controlNote =
  "# ufw leaves port 2377 open in the simulation. Real nodes can't join or reconnect to a manager that closes it\n";

/** Returns true if two rules match the same packets. */
function isAlike(one: Rule, other: Rule): boolean {
  const [a, b] = [one, other].map((rule) => ufwRuleCommand({ ...rule, action: '', log: '', comment: '' }));
  return a === b;
}

/** Removes a rule from a list. Returns true if it was there. */
function remove(list: Rule[], rule: Rule): boolean {
  const at = list.findIndex(
    (one) => ufwRuleCommand(one) === ufwRuleCommand({ ...rule, comment: rule.comment || one.comment }),
  );
  return at >= 0 && list.splice(at, 1).length > 0;
}

/** Applies `[route] [delete | insert NUMBER | prepend] RULE` to the rule lists. Returns ufw's output. */
function change(process: Process, lists: Lists, given: readonly string[], isOn: boolean): string {
  const words = [...given];
  const isRoute = /^(?:route|rule)$/.test(words[0] ?? '') && words.shift() === 'route';
  const verb = /^(?:delete|insert|prepend)$/.test(words[0] ?? '') ? words.shift() : 'add';
  const number = verb === 'insert' ? words.shift() : undefined;
  const whole = withKnownProfile(process, readRule(words, isRoute));
  const rules = byFamily(whole).filter(([family]) => family === 4 || hasSix(process));
  if (rules.length === 0) throwUfwError('IPv6 support not enabled');
  // In the other IP family's list, the new rule goes before the counterpart of the numbered rule.
  const next = [...lists[4], ...lists[6]][Number(number) - 1];
  const isOfOwn = rules.some(([family]) => next && lists[family].includes(next));
  if (number === '0') throwUfwError("Cannot insert rule at position '0'");
  if (verb === 'insert' && !isOfOwn) throwUfwError(`Invalid position '${number}'`);
  if (verb !== 'delete' && /^(?:deny|reject)$/.test(whole.action) && coversControl(whole)) process.stderr(controlNote);
  const done = (what: string) => (isOn ? `Rule ${what}` : 'Rules updated');
  const outcome = (list: Rule[], rule: Rule): string => {
    if (verb === 'delete') return remove(list, rule) ? done('deleted') : 'Could not delete non-existent rule';
    const known = list.findIndex((one) => isAlike(one, rule));
    const place =
      verb === 'prepend' && list.length > 0
        ? 0
        : list.findIndex((one) => next && ufwRuleCommand(one) === ufwRuleCommand(next));
    if (known >= 0 && verb !== 'add') return 'Skipping inserting existing rule';
    if (known >= 0 && ufwRuleCommand(list[known]!) === ufwRuleCommand(rule)) return 'Skipping adding existing rule';
    if (known >= 0) list[known] = rule;
    else list.splice(place < 0 ? list.length : place, 0, rule);
    return done(known >= 0 ? 'updated' : place >= 0 ? 'inserted' : 'added');
  };
  return rules.map(([family, rule]) => `${outcome(lists[family], rule)}${family === 6 ? ' (v6)' : ''}\n`).join('');
}

/** Runs `ufw delete NUMBER`, and returns ufw's output. */
function* removeNumbered(
  process: Process,
  lists: Lists,
  number: number,
  isForced: boolean,
  isOn: boolean,
): Run<string> {
  const rule = [...lists[4], ...lists[6]][number - 1] ?? throwUfwError(`Could not find rule '${number}'`);
  if (!isForced && !(yield* agrees(process, `Deleting:\n ${ufwRuleCommand(rule)}\n`))) return 'Aborted\n';
  const isSix = number > lists[4].length;
  remove(lists[isSix ? 6 : 4], rule);
  return `${isOn ? 'Rule deleted' : 'Rules updated'}${isSix ? ' (v6)' : ''}\n`;
}

function* agrees(process: Process, warning: string): Run<boolean> {
  return /^y(?:es)?$/i.test((yield* readAnswer(process, `${warning}Proceed with operation (y|n)? `)) ?? '');
}

/** Returns the warning that the user must confirm before a command runs, if there is one. */
function warningOf(process: Process, verb: string): string | undefined {
  const risk = isInLogin(process) ? 'may disrupt existing ssh connections.' : undefined;
  if (verb === 'reset') return `Resetting all rules to installed defaults.${risk ? ` This ${risk}` : ''}`;
  return verb === 'enable' && risk ? `Command ${risk}` : undefined;
}

function* run(process: Process): Run {
  const { fs, stdout, argv } = process;
  const { operands } = readOptions(argv.slice(1), { long: { force: 'f', 'dry-run': 'n' }, flags: 'fn' });
  const [verb = '', ...rest] = operands;
  const isOn = isEnabled(process);
  const read = (family: 4 | 6) => rulesIn(fs.read(rulesFiles[family]) ?? '');
  const lists = { 4: read(4), 6: hasSix(process) ? read(6) : [] };
  const keep = (path: string, text: string): void => {
    if (!fs.isFolder('/etc/ufw')) fs.makeFolder('/etc/ufw');
    if (!argv.includes('--dry-run')) fs.write(path, text);
  };
  const set = (name: string, value: string): void =>
    keep(state, `${(fs.read(state) ?? '').replace(new RegExp(`^${name}=.*\n?`, 'm'), '')}${name}=${value}\n`);
  const isForced = argv.includes('--force') || argv.includes('-f');
  const warning = !isForced && hasPerson(process) && warningOf(process, verb);
  if (warning && !(yield* agrees(process, `${warning} `))) {
    stdout('Aborted\n');
    return 0;
  }
  switch (verb) {
    case 'enable':
    case 'disable':
      if (fs.exists(unitMark('ufw', 'stopped'))) fs.remove(unitMark('ufw', 'stopped'));
      set('ENABLED', verb === 'enable' ? 'yes' : 'no');
      stdout(`Firewall ${verb === 'enable' ? 'is active and enabled' : 'stopped and disabled'} on system startup\n`);
      if (verb === 'enable' && !lists[4].some((rule) => rule.action === 'allow' && coversControl(rule)))
        process.stderr(controlNote);
      return 0;
    case 'reload':
      stdout(isOn ? 'Firewall reloaded\n' : 'Firewall not enabled (skipping reload)\n');
      return 0;
    case 'reset':
      for (const file of Object.values(rulesFiles)) keep(file, '');
      set('ENABLED', 'no');
      return 0;
    case 'default': {
      const [action = 'deny', way = 'incoming'] = rest;
      const setting = new RegExp(`(?<=^DEFAULT_${ways[way]}_POLICY=).*`, 'm');
      if (ufwTargets[action] && (yield* ownMachine(process)))
        fs.write(defaultsFile, (fs.read(defaultsFile) ?? '').replace(setting, `"${ufwTargets[action]}"`));
      stdout(`Default ${way} policy changed to '${action}'\n(be sure to update your rules accordingly)\n`);
      return 0;
    }
    case 'status': {
      const [form = ''] = rest;
      const more = (form === 'verbose' ? defaultsOf(process) : '') + ufwStatusTable(process, lists, form);
      stdout(isOn ? `Status: active\n${more}` : 'Status: inactive\n');
      return 0;
    }
    case 'logging':
      if (rest[0] !== 'on' || fs.read(state)?.includes('LOGLEVEL=off'))
        set('LOGLEVEL', (rest[0] ?? 'on').replace(/^on$/, 'low'));
      stdout(`Logging ${rest[0] === 'off' ? 'disabled' : 'enabled'}\n`);
      return 0;
    case 'app': {
      const names = ['OpenSSH', ...writtenProfiles(process).keys()].sort();
      if (rest[0] === 'list') stdout(`Available applications:\n${names.map((name) => `  ${name}\n`).join('')}`);
      else if (rest[0] !== 'update') throwUfwError();
      return 0;
    }
    case 'show': {
      if (rest[0] !== 'added') throwUfwError();
      const lines = new Set([...lists[4], ...lists[6]].map((rule) => `ufw ${ufwRuleCommand(rule)}\n`));
      stdout(`Added user rules (see 'ufw status' for running firewall):\n${[...lines].join('') || '(None)\n'}`);
      return 0;
    }
  }
  const isNumbered = verb === 'delete' && /^\d+$/.test(rest[0] ?? '');
  stdout(
    isNumbered
      ? yield* removeNumbered(process, lists, Number(rest[0]), isForced, isOn)
      : change(process, lists, operands, isOn),
  );
  keep(rulesFiles[4], rulesText(lists[4]));
  const allowed = verb === 'allow' && !argv.includes('--dry-run') && readRule(operands);
  if (allowed && !allowed.isOut) yield* openPorts(process, toIptablesRules(allowed));
  if (hasSix(process)) keep(rulesFiles[6], rulesText(lists[6]));
  return 0;
}

/**
 * Imitates `ufw`, which stores and shows rules. They can block gossip and overlay traffic, but nodes' open sessions
 * with managers survive.
 */
export const ufw: Program = function* (process) {
  try {
    const status = yield* run(process);
    yield* applyFilter(process);
    return status;
  } catch (error) {
    if (!(error instanceof UfwError)) throw error;
    process.stderr(`ERROR: ${error.message}\n`);
    return 1;
  }
};
