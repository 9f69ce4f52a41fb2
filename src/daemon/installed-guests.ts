// The guests of this thread. Without any, a server only writes the log and gives the pages of its image's description.
import type { Applications, Guest, GuestServer } from './guest';
import type { Behaviour, ImageDefinition } from './images/definition';

const guests: Guest[] = [];
const servers = new Map<string | undefined, GuestServer>();
let ofLanguages: Applications | undefined;

export function addGuest(guest: Guest): void {
  guests.push(guest);
  for (const [name, server] of Object.entries(guest.servers ?? {})) servers.set(name, server);
  ofLanguages ??= guest.applications;
}

/** The first answer that a guest has. */
export function askGuests<Answer>(ask: (guest: Guest) => Answer | undefined): Answer | undefined {
  for (const guest of guests) {
    const answer = ask(guest);
    if (answer) return answer;
  }
  return undefined;
}

export const guestNamed = (name: string | undefined): GuestServer | undefined => servers.get(name);

export const guestOf = ({ site, server }: Behaviour): GuestServer | undefined => servers.get(site ?? server);

export const applications = (): Applications | undefined => ofLanguages;

/** An image with the server of the guest that names it. */
export function withGuest(image: ImageDefinition): ImageDefinition {
  const [site] = [...servers].find(([, { images }]) => images?.includes(image.name)) ?? [];
  return site ? { ...image, behaviour: { site, ...image.behaviour } } : image;
}
