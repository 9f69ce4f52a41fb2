// Asks the forecast whether a change to the simulated swarm costs data. A real swarm gets the whole forecast anyway.
import type { ServiceSpec } from '../../api';
import type { EngineClient } from '../../client/engine-client';
import { shownText } from '../../formats/credentials';
import { stops } from '../../problems/judgement';
import { isDataProblem } from '../../rules/data/left-data';
import { storedDataOf } from '../../stack/data/stored-data';
import { editorText } from '../../views/model/editor-text';
import { t } from '../../views/model/l10n';
import type { App } from '../app';
import { knownObjects } from './change-texts';
import type { Proposal } from './forecast-change';
import { forecastChange } from './forecast-change';

/** Returns the forecast's sentences about data that the change deletes or leaves behind, or why it has none. */
export async function findDataRisk(app: App, client: EngineClient, proposal: Proposal<unknown>) {
  if (!touchesData(app, proposal)) return undefined;

  const { forecast } = (await forecastChange(app, client, async () => proposal)) ?? {};
  if (typeof forecast === 'string') return t('Not checked: {0}', shownText(forecast));

  const losses = (forecast?.judgements ?? []).filter((one) => stops(one) && isDataProblem(one.problem));
  return losses.map(({ message }) => editorText(message)).join('\n\n') || undefined;
}

const restartsOf = (spec: unknown) => (spec as ServiceSpec | undefined)?.TaskTemplate.ForceUpdate ?? 0;

/** A forecast takes a moment, so only a change to a service with data, or to one of its nodes, gets one. */
function touchesData(app: App, proposal: Proposal<unknown>): boolean {
  const { objects } = app.model;
  const { steps } = proposal.change;
  const holders = objects.services
    .values()
    .filter(({ Spec }) => storedDataOf(Spec.TaskTemplate.ContainerSpec).length > 0);
  if (holders.length === 0) return false;

  const updates = steps.filter(({ kind, action }) => kind === 'services' && action === 'update');
  const restarted = updates.filter(({ request, before }) => restartsOf(request.body) !== restartsOf(before?.spec));
  const edited = proposal.changes(knownObjects(app)).filter(({ fields }) => fields.length > 0);
  const services = new Set([...restarted, ...edited].map(({ name }) => name));
  const nodes = new Set(steps.flatMap(({ kind, before }) => (kind === 'nodes' && before ? before.id : [])));

  return holders.some(
    ({ ID, Spec }) =>
      services.has(Spec.Name) || objects.tasksOfService(ID).some(({ NodeID = '' }) => nodes.has(NodeID)),
  );
}
