/** The update settings that the page edits, in the page's order. */
export const knobNames = [
  'image',
  'updateOrder',
  'updateParallelism',
  'updateDelay',
  'updateMonitor',
  'updateFailureAction',
  'updateMaxFailureRatio',
] as const;
export type KnobName = (typeof knobNames)[number];
export type Knobs = Readonly<Record<KnobName, string>>;
