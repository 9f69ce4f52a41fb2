import type { Cause } from '../cause';

export const reservationAboveLimit: Cause = {
  code: 'reservation-above-limit',
  page: {
    title: 'The service reserves more CPU or memory than its limit allows',
    what: 'The resources that are reserved above the limit are wasted, because no service can use them.',
    rule: 'Reservations decide which nodes have room for a task. Limits decide how much it can use.',
    fix: 'Set a reservation that is no higher than the limit.',
  },
};
