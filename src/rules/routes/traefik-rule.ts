import { isRuleLabel, readTraefikPairs } from '../../formats/proxies/traefik/labels';
import type { RuleFault, RuleProtocol, RuleSyntax } from '../../formats/proxies/traefik/rules';
import { callsIn, checkedRule, placeholderIn } from '../../formats/proxies/traefik/rules';
import { upgradeRule } from '../../formats/proxies/traefik/upgrade-rule';
import type { Fix } from '../../problems/fix';
import type { Message } from '../../stack/checks/file-problem';
import { say } from '../../stack/checks/file-problem';
import { valueAt } from '../../stack/checks/stack-view';
import { hasUnknownPart, readValue } from '../../stack/compose/unknown';
import { replacementFix } from '../../stack/fixes/fix';
import type { Pair } from '../../stack/proxies/pairs';
import { changeWord, valueRangeOf } from '../../stack/proxies/pairs';
import { ruleMessage } from '../../stack/proxies/traefik-messages';
import type { Readers, TraefikSetup } from '../../stack/proxies/traefik-setup';
import { isRead, settingOf } from '../../stack/proxies/traefik-setup';
import type { Cause } from '../cause';
import type { Report } from '../check/report';
import type { FileFacts } from '../in-files';
import { listLabelSets } from './label-sets';
import { proxyError } from './proxy-error';

export const badTraefikRule: Cause = {
  code: 'traefik-rule',
  provenBy: 'files',
  errorTexts: [/error while (?:parsing|adding) rule /],
  level: 'harm',
  leadsTo: proxyError,
  whileRunning: 'harms-requests',
  inFiles: checkRules,
  page: {
    title: 'Traefik refuses a router’s rule, or no request matches it',
    what: 'The route answers 404, often after an upgrade to Traefik 3.',
    rule: 'Since version 3, a matcher takes one host or path, `Headers` is called `Header`, and regular expressions replace placeholders such as `{name}`. Put each value in backticks.',
    fix: 'Rewrite the rule, as the quick fix does. To keep the old syntax for a while, start Traefik with `--core.defaultRuleSyntax=v2`.',
    example: 'deploy:\n  labels:\n    - traefik.http.routers.shop.rule=Host(`shop.test`) || Host(`www.shop.test`)',
  },
};

function checkRules(facts: FileFacts, report: Report): void {
  for (const { labels, readers } of listLabelSets(facts)) checkTraefikRules(report, labels, readers);
}

const bothSyntaxes: readonly RuleSyntax[] = ['v3', 'v2'];

function syntaxesOf({ release, settings }: TraefikSetup): readonly RuleSyntax[] {
  if (release === undefined) return bothSyntaxes;
  return release.startsWith('2.') || settingOf(settings, 'core.defaultrulesyntax') === 'v2' ? ['v2'] : ['v3'];
}

function checkTraefikRules(report: Report, labels: readonly Pair[], { setups, isNear }: Readers): void {
  for (const pair of readTraefikPairs(labels).filter(isRuleLabel)) {
    const { protocol } = pair;
    if ((protocol !== 'http' && protocol !== 'tcp') || pair.value === '') continue;

    const own = labels.find(({ key }) => key.toLowerCase() === `${pair.key.toLowerCase()}syntax`);
    const chosen = bothSyntaxes.filter((syntax) => syntax === own?.value);
    const usual = setups.length > 0 && !own ? setups.flatMap(syntaxesOf) : bothSyntaxes;
    // A static file that wasn't read may choose the other syntax.
    const isKnown = isNear && setups.every(({ isInTable, source }) => isInTable && source !== 'unread');
    checkRule(report, pair, protocol, chosen.length > 0 ? chosen : usual, {
      isSyntaxKnown: isKnown || chosen.length > 0,
      isRead: isRead(labels, setups),
    });
  }
}

function checkRule(
  report: Report,
  pair: Pair,
  protocol: RuleProtocol,
  syntaxes: readonly RuleSyntax[],
  { isSyntaxKnown, isRead }: { readonly isSyntaxKnown: boolean; readonly isRead: boolean },
): void {
  const { view, path, value: rule } = pair;
  const faultIn = (syntax: RuleSyntax) => {
    const checked = checkedRule(rule, syntax, protocol);
    return 'step' in checked ? checked : undefined;
  };

  const faults = syntaxes.every(faultIn) ? syntaxes.map(faultIn) : [];
  const fault = faults.find((one) => one?.nearest) ?? faults[0];
  if (!fault) {
    if (rule.includes('{') && !syntaxes.includes('v2')) checkPlaceholders(report, pair, isRead && isSyntaxKnown);
    return;
  }

  const marked = rule.slice(fault.start, fault.end);
  const isOld = faultIn('v2') === undefined;
  if (!isOld && mayBeMended(rule, fault, syntaxes, protocol)) return;

  const range = valueRangeOf(pair, { offset: fault.start, length: marked.length });
  const level = isRead && (isSyntaxKnown || bothSyntaxes.every(faultIn)) ? 'harm' : 'warning';
  if (isOld) {
    const message = say('Traefik 3 refuses this rule, which has the syntax of version 2.');
    report.add(view, path, level, message, { range, fixes: upgradeFixes(pair) });
  } else {
    const fixes = fault.nearest
      ? changeWord(pair, range, marked, fault.nearest)
      : backtickFixes(pair, syntaxes, protocol);
    report.add(view, path, level, ruleMessage(fault, rule), { range, fixes });
  }
}

const quotedValue = /`[^`]*`|"[^"]*"|'[^']*'/g;
/** Matches a part that a shell or another tool's template will still replace. */
const unfinishedPart = /\$\{?\w*\}?|\{\{.*?\}\}/;

/** Returns true if a variable or a template may put a fault right. One between quotes is assumed to hold no quotes. */
function mayBeMended(rule: string, fault: RuleFault, syntaxes: readonly RuleSyntax[], protocol: RuleProtocol): boolean {
  const splitAtUnknown = (text: string) => readValue(text).knownParts.flatMap((part) => part.split(unfinishedPart));
  if (fault.step === 'adding') {
    // Every matcher accepts a value that starts with a slash.
    const filled = splitAtUnknown(rule.slice(fault.start, fault.end)).join('/');
    return syntaxes.some((syntax) => !('step' in checkedRule(filled, syntax, protocol)));
  }

  // The parser stops at the fault, so nothing after it matters.
  const [known = '', ...rest] = splitAtUnknown(rule.replace(quotedValue, (value) => ' '.repeat(value.length)));
  return rest.length > 0 && known.length <= fault.end;
}

function checkPlaceholders(report: Report, pair: Pair, isSure: boolean): void {
  const [placeholder] = callsIn(pair.value).flatMap((call) => placeholderIn(call) ?? []);
  if (!placeholder || hasUnknownPart(placeholder)) return;

  const range = valueRangeOf(pair, { offset: pair.value.indexOf(placeholder), length: placeholder.length });
  const message = say(
    'Traefik 3 takes the placeholder "{0}" of version 2 literally, so no request matches it.',
    placeholder,
  );
  report.add(pair.view, pair.path, isSure ? 'harm' : 'warning', message, { range, fixes: upgradeFixes(pair) });
}

/** Rewrites the rule as the file has it, so that its variables stay. */
function rewritingFixes(
  { view, path, keyOffset }: Pair,
  rewrite: (rule: string) => string | undefined,
  title: (rule: string) => Message,
): Fix[] {
  const written = String(valueAt(view.sourceOf(path).raw, path));
  const start = keyOffset === undefined ? 0 : written.indexOf('=') + 1;
  const rule = rewrite(written.slice(start));
  return rule === undefined ? [] : [replacementFix(view, path, title(rule), written.slice(0, start) + rule)];
}

const upgradeFixes = (pair: Pair): Fix[] =>
  rewritingFixes(pair, upgradeRule, (rule) => say('Rewrite the rule for Traefik 3: {0}', rule));

/** Matches a well-quoted value, or captures one in single quotes, or the only value of a matcher that has no quotes. */
const ruleValue = /`[^`]*`|"[^"]*"|'([^'`]*)'|(?<=\w\()([^\s`"'(),]+)(?=\))/g;

const addBackticks = (rule: string): string =>
  rule.replace(ruleValue, (whole, quoted?: string, bare = quoted) => (bare === undefined ? whole : `\`${bare}\``));

function backtickFixes(pair: Pair, syntaxes: readonly RuleSyntax[], protocol: RuleProtocol): Fix[] {
  const isMended = syntaxes.some((syntax) => !('step' in checkedRule(addBackticks(pair.value), syntax, protocol)));
  return isMended ? rewritingFixes(pair, addBackticks, (rule) => say('Change to "{0}"', rule)) : [];
}
