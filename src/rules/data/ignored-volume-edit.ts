import type { Cause } from '../cause';

export const ignoredVolumeEdit: Cause = {
  code: 'ignored-volume-edit',
  isRemark: true,
  page: {
    title: 'Nodes ignore changes to an existing volume',
    what: 'A node that already has a volume of that name keeps its old driver and options.',
    fix: 'Give the volume a new name, and copy the data into the new volume.',
  },
};
