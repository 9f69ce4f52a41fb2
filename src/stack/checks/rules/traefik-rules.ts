// Checks the rules of Traefik's routers in labels.

import { isRuleLabel, readTraefikPairs } from '../../../formats/proxies/traefik/labels';
import type { RuleProtocol, RuleSyntax } from '../../../formats/proxies/traefik/rules';
import { callsIn, checkedRule, placeholderIn } from '../../../formats/proxies/traefik/rules';
import { upgradeRule } from '../../../formats/proxies/traefik/upgrade-rule';
import type { Report } from '../../../rules/check/report';
import { unsetText } from '../../compose/interpolate';
import { replacementFix } from '../../fixes/fix';
import type { Pair } from '../../proxies/pairs';
import { changeWord, valueRangeOf } from '../../proxies/pairs';
import { ruleMessage } from '../../proxies/traefik-messages';
import type { Readers, TraefikSetup } from '../../proxies/traefik-setup';
import { isRead, settingOf } from '../../proxies/traefik-setup';
import type { Fix } from '../diagnostic';
import { say } from '../diagnostic';
import { valueAt } from '../stack-view';

const bothSyntaxes: readonly RuleSyntax[] = ['v3', 'v2'];

function syntaxesOf({ release, settings }: TraefikSetup): readonly RuleSyntax[] {
  if (release === undefined) return bothSyntaxes;
  return release.startsWith('2.') || settingOf(settings, 'core.defaultrulesyntax') === 'v2' ? ['v2'] : ['v3'];
}

export function checkTraefikRules(report: Report, labels: readonly Pair[], { setups, isNear }: Readers): void {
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
    if (rule.includes('{') && !syntaxes.includes('v2')) checkPlaceholders(report, pair);
    return;
  }

  // A variable or a template may hold any part of the rule.
  const marked = rule.slice(fault.start, fault.end);
  const scope = fault.step === 'adding' ? marked : rule.replace(/`[^`]*`/g, '');
  const isOld = faultIn('v2') === undefined;
  if (!isOld && (scope.includes(unsetText) || /\$|\{\{/.test(scope))) return;

  const range = valueRangeOf(pair, { offset: fault.start, length: marked.length });
  const severity = isRead && (isSyntaxKnown || bothSyntaxes.every(faultIn)) ? 'error' : 'warning';
  if (isOld) {
    const message = say('Traefik 3 refuses this rule, which has the syntax of version 2.');
    report.add(view, path, severity, 'traefik-rule', message, { range, fixes: upgradeFixes(pair) });
  } else {
    const fixes = fault.nearest ? changeWord(pair, range, marked, fault.nearest) : [];
    report.add(view, path, severity, 'traefik-rule', ruleMessage(fault, rule), { range, fixes });
  }
}

function checkPlaceholders(report: Report, pair: Pair): void {
  const [placeholder] = callsIn(pair.value).flatMap((call) => placeholderIn(call) ?? []);
  if (!placeholder) return;

  const range = valueRangeOf(pair, { offset: pair.value.indexOf(placeholder), length: placeholder.length });
  const message = say(
    'Traefik 3 takes the placeholder "{0}" of version 2 literally, so no request matches it.',
    placeholder,
  );
  report.add(pair.view, pair.path, 'warning', 'traefik-rule', message, { range, fixes: upgradeFixes(pair) });
}

/** Rewrites the rule as the file has it, so that its variables stay. */
function upgradeFixes({ view, path, keyOffset }: Pair): Fix[] {
  const written = String(valueAt(view.sourceOf(path).raw, path));
  const start = keyOffset === undefined ? 0 : written.indexOf('=') + 1;
  const rule = upgradeRule(written.slice(start));
  if (rule === undefined) return [];

  const title = say('Rewrite the rule for Traefik 3: {0}', rule);
  return [replacementFix(view, path, title, written.slice(0, start) + rule)];
}
