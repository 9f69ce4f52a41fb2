import type { BlobWriter, TakenState } from '../state/state';
import { stateEnd } from './format';
import type { TimeSlicer } from './time-slicer';

/** Yields a state's lines as they follow a journal's header, in time slices while the cluster keeps running. */
export async function* stateLines(state: TakenState, blobs: BlobWriter, slicer: TimeSlicer): AsyncGenerator<string> {
  for (const record of state.records(blobs)) {
    yield JSON.stringify(record);
    await slicer.yieldIfDue();
  }
  yield stateEnd;
}
