// Lays out the map of a plan's page. That takes too long for the extension host, so it runs in the trials' thread.
import type { Arrow } from '../../../trials/connections/map/connection-map';
import type { Plan } from '../../../trials/plan/plan';
import { touchedMap } from '../../../trials/report/plan-map';
import { endsOf } from '../../../views/topology/map/fold';
import { layOutMap } from '../../../views/topology/map/layout';

/** The page usually has half of the editor, and scrolls downwards. */
const room = { width: 470, height: 900 };
/** A picture that can't zoom or fold is unreadable with more arrows. */
const maxArrows = 60;

const importance = ['broken', 'lost', 'new', undefined];
const byImportance = (a: Arrow, b: Arrow) => importance.indexOf(a.change) - importance.indexOf(b.change);

/** Returns undefined if the plan changes no connection. */
export async function layOutPlan(plan: Pick<Plan, 'compared'>) {
  const touched = touchedMap([plan]);
  if (!touched) return undefined;

  const arrows = touched.arrows.toSorted(byImportance).slice(0, maxArrows);
  const ends = endsOf(arrows);
  const map = { arrows, boxes: touched.boxes.filter(({ id }) => ends.has(id)) };
  return { map, layout: layOutMap(map, room), total: touched.arrows.length };
}

export type PlanLayout = Awaited<ReturnType<typeof layOutPlan>>;
