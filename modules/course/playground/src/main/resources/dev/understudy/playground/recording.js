// Stands in for the server in the static pages of a site: reads the menu and the scenes of one mission from a file.
import { html } from './draw.js';

export const isRecorded = document.documentElement.classList.contains('recorded');
export const isFramed = parent !== window;
const FRAME = 10; // milliseconds from one scene to the next
const TRAVEL = 15; // milliseconds that a message takes, on average
let lines; // of JSON: the menu, the scenes of the game, and as many scenes of the repair

/** A page from a disk may not fetch a file, but it may load a script. */
export async function recordedMenu() {
  const name = new URLSearchParams(location.hash.slice(1)).get('mission') ?? 'unsynced-write';
  await new Promise((onload, fail) => document.head.append(Object.assign(document.createElement('script'), {
    src: `${encodeURIComponent(name)}.js`, onload, onerror: () => fail(new Error(`There is no recording of a mission '${name}' here.`)),
  })));
  const packed = new Blob([Uint8Array.from(atob(window.recording), letter => letter.charCodeAt(0))]);
  lines = (await new Response(packed.stream().pipeThrough(new DecompressionStream('gzip'))).text()).split('\n');
  new ResizeObserver(() => parent.postMessage({ playgroundHeight: Math.ceil(document.body.offsetHeight) + 1 }, '*')).observe(document.body);
  addEventListener('hashchange', () => location.reload());
  const menu = JSON.parse(lines[0]);
  if (!isFramed) introduce(menu.missions[0]);
  return menu;
}

/** On its own page, a recording has no lesson around it to say what it is. */
function introduce({ name, title }) {
  document.title = `${title} · Understudy`;
  document.querySelector('header').before(html('div', { id: 'introduction' }, [
    html('a', { href: '../index.html' }, 'Understudy: a course on high availability'),
    html('h1', {}, 'Watch a cluster fail'),
    html('p', {}, ['The same faults hit a flawed design and a repaired one. This is a recording; to cause the faults yourself, run ',
      html('code', {}, `./lab play ${name}`), " in the course's folder."]),
    document.getElementById('guide'),
  ]));
}

/** The latest scene at a moment, with its messages moved on to that moment. */
export function recordedScene({ isRepair }, moment) {
  const count = (lines.length - 1) / 2;
  const at = Math.min(moment, (count - 1) * FRAME);
  const frame = Math.floor(at / FRAME);
  const scene = JSON.parse(lines[1 + frame + (isRepair ? count : 0)]);
  const flights = scene.flights.map(flight => ({ ...flight, part: flight.part + at % FRAME / TRAVEL }))
    .filter(({ part, isBlocked }) => part <= (isBlocked ? 0.5 : 1));
  return { ...scene, at, flights, previous: (Math.ceil(at / FRAME) - 1) * FRAME, next: (frame + 1) * FRAME, isOver: frame === count - 1 };
}
