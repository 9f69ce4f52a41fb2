// A program imports this file once, and its clusters and shells have all guests.

import { addGuest } from '../../simulation/daemon/installed-guests';
import { installPrograms } from '../../simulation/unix';
import * as all from '.';

const guests = Object.values(all);
for (const guest of guests) addGuest(guest);
installPrograms(guests);
