import type { LeftData as Found } from '../data/left-data';
import { dataLeftBehind } from '../data/left-data';
import type { ChangeContext, TrialService } from './evidence';

export type LeftData<Text> = Omit<Found<Text>, 'summary'>;

export const leftData = (context: ChangeContext, services: readonly TrialService[], _replaced: unknown) =>
  dataLeftBehind(context, services).flatMap(({ summary: _, ...data }) => (data.level === 'note' ? [] : data));
