/** The scheduler, which chooses each task's node and explains its choice (SCHED-1 to SCHED-54). */
export { Scheduler } from './scheduler';
