// Draws the run so far: for each member when it led and what was done to it, and the clients' writes.
import { byId, colour, rem, show, svg, update } from './draw.js';
import { hasWrites } from './panels.js';

/** Sizes in pixels. The span doubles when the run outgrows it, so that the picture stands still most of the time. */
function scale({ run, furthest }) {
  const box = byId('timeline').getBoundingClientRect();
  const least = run.game.isReplay ? 20 : 2000;
  const span = least * 2 ** Math.max(0, Math.ceil(Math.log2(Math.max(furthest.at, run.end) / least)));
  const [left, width] = [5.5 * rem(), box.width - 7 * rem()];
  return { span, width, start: box.left + left, height: box.height - 1.2 * rem(), x: at => left + width * at / span };
}

/** The moment under the pointer. */
export function momentAt(page, event) {
  const { span, width, start } = scale(page);
  return Math.min(Math.round((event.clientX - start) / width * span), page.run.end);
}

/** A fault that leaves the node running is a line below its lane. */
function bar(x, height, { kind, term, from, to }, termWord) {
  const width = x(to) - x(from);
  const words = term > 0 ? `leads ${termWord} ${term}` : kind === 'wipe' ? 'disk wiped' : kind;
  const isBar = ['leads', 'crash', 'wipe', 'STONITH', 'pause', 'outage'].includes(kind);
  return svg('g', { class: `span-${isBar ? kind : 'fault'}`, color: colour(term), transform: `translate(${x(from)})` }, [
    svg('rect', isBar ? { width, y: -height / 2, height, rx: 3 } : { width, y: height / 2 - 1, height: 2.5 }),
    isBar && width > (words.length + 1) * 0.45 * rem() && svg('text', { class: 'label word', x: 5 }, words),
    svg('title', {}, words),
  ]);
}

/** A wipe also crashes its node. That crash is drawn only until the wipe begins. */
function withoutCrashesOfWipes(spans) {
  return spans.flatMap(span => {
    const wipe = span.kind === 'crash' && spans.find(({ kind, node, from, to }) => kind === 'wipe' && node === span.node && to === span.to && from >= span.from);
    return !wipe ? span : wipe.from > span.from ? { ...span, to: wipe.from } : [];
  });
}

/** Each move has a mark below the lanes, also one that lies ahead. */
const moveMarks = (x, height, moves) => moves.map(move =>
  svg('path', { class: 'move', d: `M${x(parseFloat(move))} ${height - 7}l4 7h-8z` }, svg('title', {}, move.split(':').slice(1).join(' '))));

/** All dots are one path, and so are all crosses: hundreds of elements would slow every move down. */
function writesLane(x, height, { acknowledged, lost, outages }) {
  const marks = (writes, shape) => writes.map(write => `M${x(acknowledged[write]).toFixed(1)} 0${shape}`).join('');
  return [
    outages.map(outage => bar(x, height, outage)),
    svg('path', { class: 'write', d: marks(Object.keys(acknowledged).filter(write => !lost.includes(Number(write))), 'h0') }),
    svg('path', { class: 'sign', d: marks(lost, 'm-4 -4l8 8m0 -8l-8 8') }),
  ];
}

export function drawTimeline(page) {
  const { furthest, scene, run } = page;
  if (!furthest) return;
  const { span, width, height, x } = scale(page);
  const members = furthest.actors.filter(actor => actor.isMember).map(actor => actor.name);
  const names = hasWrites(furthest) ? [...members, 'writes'] : members;
  const thickness = Math.min(height / names.length - 3, 1.1 * rem());
  const spans = withoutCrashesOfWipes(furthest.spans).toSorted((one, other) => (other.kind === 'leads') - (one.kind === 'leads'));
  update('lanes', [Math.round(x(furthest.at)), span, width, run.link({ at: 0 }), page.menu.edition, furthest.writes?.lost], () => [
    names.map((name, row) => svg('g', { transform: `translate(0 ${(row + 0.5) * height / names.length})` }, [
      svg('text', { class: 'label' }, name),
      svg('path', { class: 'track', d: `M${x(0)} 0h${width}` }),
      row < members.length
        ? spans.filter(({ node }) => node === name).map(each => bar(x, thickness, each, scene.termWord))
        : writesLane(x, thickness, furthest.writes),
    ])),
    [0, 1, 2, 3, 4].map(part => svg('text', { x: x(span * part / 4), y: height + 0.7 * rem() }, `${span * part / 4000} s`)),
  ]);
  show('moves', [run.moves, span, width, height], () => moveMarks(x, height, run.moves));
  show('head', [x(scene.at), x(furthest.at), height], () => {
    Object.assign(byId('timeline'), { ariaValueNow: scene.at, ariaValueMax: furthest.at });
    return [
      svg('rect', { class: 'future', x: x(scene.at), width: x(furthest.at) - x(scene.at), height }),
      svg('path', { class: 'mark', d: `M${x(scene.at)} ${height}V6l-4 -5h8l-4 5` }),
    ];
  });
}
