/** Refresh delays, in wall milliseconds. */
export const refreshDelays = {
  /** Events within this time share one refresh. */
  debounce: 40,
  /** The minimum time between the starts of two refreshes. */
  apart: 250,
  /**
   * The polling interval for a real swarm's unsettled tasks, which have no events. It applies for `livelyFor` after a
   * change.
   */
  lively: 700,
  livelyFor: 9_000,
  /** The polling interval for unsettled tasks that haven't changed for a while. */
  slow: 4_000,
  /** The polling interval for a settled real swarm. */
  idle: 15_000,
  /**
   * The retry delay after a stream breaks or a list request is refused for the first time. On a simulation, later
   * failures use `reconnect`.
   */
  again: 250,
  reconnect: 1_000,
};
