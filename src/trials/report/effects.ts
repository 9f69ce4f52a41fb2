// Words what a change does to tasks.
import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import type { PlannedRollout } from '../../observation/rollout';
import type { Judgement } from '../../problems/judgement';
import { staleProxy } from '../../rules/updates/stale-proxy';
import { updateOutage } from '../../rules/updates/update-outage';
import { startsTasks } from '../plan/losses';
import type { Outage } from '../plan/outages';
import { describeBriefOutage, outagesOf } from '../plan/outages';
import type { JudgedPlan } from '../plan/plan';
import { joinSentences } from '../../observation/fixes';
import { shortList } from '../../observation/swarm-problem';
import { isSite, nameSite } from '../connections/logs/visits';
import { listedIn, triedConnections } from '../plan/verdict';

interface BriefOutage {
  readonly service: string;
  readonly text: Message;
  /** The same in a few words, for the line of the service's change. */
  readonly summary: string;
  /** The plan's warning that names the next step towards no outage. */
  readonly advice: Judgement | undefined;
}

/** Returns the outages that end by themselves, the longest first. */
export function briefOutages(plan: JudgedPlan): BriefOutage[] {
  const steps = listedIn(plan).filter(({ code }) => code === staleProxy.code || code === updateOutage.code);

  return outagesOf(plan)
    .filter(({ milliseconds }) => milliseconds !== undefined)
    .sort((a, b) => (b.maxMilliseconds ?? 0) - (a.maxMilliseconds ?? 0))
    .map((outage) => ({
      service: outage.service,
      text: joinSentences(describeBriefOutage(outage), describeLostSites(outage, plan)),
      summary: summarizeOutage(outage),
      advice: steps.find(({ services }) => services?.includes(outage.service)),
    }));
}

/** The sites of a proxy go down with it. */
function describeLostSites({ service, milliseconds }: Outage, plan: JudgedPlan): Message | undefined {
  const routes = triedConnections(plan).filter((one) => isSite(one) && one.proxy === service && one.service !== service);
  const sites = shortList([...new Set(routes.map((route) => nameSite(route, undefined)))]);
  return milliseconds && sites ? say('Its sites are down meanwhile: {0}.', sites) : undefined;
}

function summarizeOutage({ minMilliseconds = 0, maxMilliseconds = 0, addsStartTime }: Outage): string {
  const range = `${minMilliseconds / 1_000} to ${maxMilliseconds / 1_000} s`;
  return addsStartTime ? `Down for ${range}, plus its start.` : `Down for ${range}.`;
}

/** Says how many tasks a service keeps, unless nothing happens to them. */
export function taskCountText(rollout: PlannedRollout): Message | undefined {
  const { service, before, lowest, capacity } = rollout;
  const after = capacity.at(-1)?.running ?? before;
  if (before !== after) return say('{0}: the number of running tasks changes from {1} to {2}.', service, before, after);
  if (!startsTasks(rollout) || before === 0) return undefined;

  return say('{0} gets new tasks, and keeps at least {1} of {2} running during the update.', service, lowest, before);
}
