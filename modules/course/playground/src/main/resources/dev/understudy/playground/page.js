// Keeps the clock, fetches the scene for it, and turns clicks and keys into moves.
import * as dialogs from './dialogs.js';
import { button, byId, inTwin, prefersStill, seconds, show } from './draw.js';
import { tell } from './news.js';
import { drawEmptyCard, drawPanels } from './panels.js';
import { isFramed, isRecorded, recordedMenu, recordedScene } from './recording.js';
import { drawRing } from './ring.js';
import { Run } from './run.js';
import { drawTimeline, momentAt } from './timeline.js';

const SLOWDOWNS = [200, 20, 5, 2, 1];
const DESIGN_SLOWDOWN = 5; // a design may wait a whole lease for its first leader
const LOOK_FOR_SAVES = 500; // milliseconds
const BETWEEN_SEEN = 100; // milliseconds of the run
const NO_ANSWER = 'The server does not answer. Start it again with ./lab play.';

/** What the parts of the page share. `furthest` is the latest scene of this future, for the timeline. `hints` counts by mission. */
const page = { menu: null, run: null, scene: null, furthest: null, wins, hints: {}, isPlaying: false, slowdown: isRecorded ? 5 : 20, move, visit };
let answered; // the link for which the server was asked last
let isFetching = false;
let trouble = '';
let seen = []; // earlier scenes of this future, to show while the server replays a long run
let unrecorded = []; // the entries before the moves that the browser's history lacks
let drawn = []; // what the picture was made of

const isCloser = (one, other) => Math.abs(one.at - page.run.now) < Math.abs(other.at - page.run.now);

/** The names of the missions and challenges that were won. A cookie, unlike local storage, outlasts a change of the server's port. */
function wins() {
  return document.cookie.match(/(?:^|; )understudy-won=([^;]+)/)?.[1].split('.') ?? [];
}

function rememberWin(name) {
  if (isRecorded || wins().includes(name)) return;
  document.cookie = `understudy-won=${[...wins(), name].join('.')}; max-age=${365 * 24 * 3600}; samesite=strict`;
}

// The server

async function ask(path, link) {
  const noAnswer = () => { throw new Error(NO_ANSWER); };
  const response = await fetch(path, link && { method: 'POST', body: link }).catch(noAnswer);
  const answer = await response.json().catch(noAnswer); // a proxy answers with a page of its own
  if (!response.ok) throw new Error(answer.refused);
  return answer;
}

function complain(failure) {
  trouble = failure.message;
  page.isPlaying = false;
}

async function fetchScene() {
  const { run } = page;
  const { moves, now } = run;
  if (isFetching || answered === run.link()) return;
  [isFetching, answered] = [true, run.link()];
  try {
    const scene = await (isRecorded ? recordedScene(run, now) : ask('scene', answered));
    if (run.isTrial && run.harmsOriginal === undefined) {
      const { verdict } = await ask('scene', run.originalLink);
      if (moves === run.moves) run.harmsOriginal = verdict?.isError === false;
    }
    const isCurrent = () => run === page.run && moves === run.moves;
    if (isCurrent()) onScene(scene, now);
    if (isCurrent() && run.reached > page.furthest.at) { // the future from before a Back or a reload
      const furthest = await ask('scene', run.link({ at: run.reached }));
      if (isCurrent()) [page.furthest, run.reached] = [furthest, furthest.at];
    }
  } catch (failure) {
    if (run === page.run) complain(failure);
  }
  isFetching = false;
  if (page.run) fetchScene(); // a move that was made meanwhile does not wait for the next frame
}

/** The clock stops when the run is decided. A run begins a little after 0, and may end before the asked time. */
function onScene(scene, askedAt) {
  const { run } = page;
  const outcome = run.outcome(scene);
  const isDecided = scene.isOver || (page.scene && outcome !== 'open' && outcome !== run.outcome(page.scene));
  if (run.now === askedAt) run.goTo(scene.at);
  run.reached = Math.max(run.reached, scene.at);
  if (isDecided && page.isPlaying) {
    page.isPlaying = false;
    remember();
  }
  if (outcome === 'won' && String(run.moves) !== run.mission.solution) rememberWin(run.mission.name);
  scene.challenges.filter(({ isMet }) => isMet).forEach(({ name }) => rememberWin(name));
  if (!page.furthest || scene.at >= page.furthest.at) page.furthest = scene;
  if (seen.every(({ at }) => Math.abs(at - scene.at) >= BETWEEN_SEEN)) seen.push(scene);
  if (!page.scene || !isCloser(page.scene, scene)) page.scene = scene;
  trouble = '';
}

/** After a save, a live game plays the same moves again, and an exercise opens at its new first failure, unless one of its designs is open. */
async function fetchMenu() {
  const notice = setTimeout(() => show('busy', page.menu ? 'Compiling and running your code …' : ''), LOOK_FOR_SAVES);
  try {
    const menu = await (isRecorded ? recordedMenu() : ask('menu'));
    if (trouble === NO_ANSWER) [trouble, answered] = ['', null];
    if (menu.edition !== page.menu?.edition) {
      const reopens = page.run?.game.isReplay || (!page.run?.game.isDesign && menu.opening !== page.menu?.opening);
      page.menu = menu;
      if (page.run) history.replaceState(null, '', reopens ? '#' : `#${page.run.link()}`);
      openLink(page.isPlaying);
    }
  } catch (failure) {
    complain(failure);
  }
  clearTimeout(notice);
  show('busy', '');
}

/** Asks for the menu as long as a save can change it, and while the server is away. */
async function watchServer() {
  if (page.menu?.edition !== '' || trouble === NO_ANSWER) await fetchMenu();
  setTimeout(watchServer, LOOK_FOR_SAVES);
}

// Links and moves

/** An entry of the browser's history. Its state has what a link does not say. */
const entryOf = run => [{ reached: run.reached }, '', `#${run.link()}`];

/** Brings the browser's history up to date. This keeps the browser busy, so a move is drawn first. */
function remember() {
  if (isRecorded) return; // the history belongs to the page around it
  for (const entry of unrecorded.splice(0)) {
    history.replaceState(...entry);
    history.pushState(...entry);
  }
  if (page.run) history.replaceState(...entryOf(page.run));
}

/** A link with a time opens paused at that time, and so does a recording in a lesson. With reduced motion, only a click starts a run. */
function openLink(keepsPlaying, link = location.hash.slice(1), isClicked = false) {
  dialogs.close();
  const wasDesign = page.run?.game.isDesign;
  [page.run, page.scene, page.furthest, answered, trouble, seen, unrecorded] = [null, null, null, null, '', [], []];
  if (page.menu.problem && !page.menu.opening && !location.hash) return;
  try {
    page.run = new Run(page.menu, link, history.state?.reached);
    if (page.run.game.isDesign && !wasDesign) page.slowdown = DESIGN_SLOWDOWN;
    page.isPlaying = keepsPlaying || (page.run.now === 0 && !(isRecorded && isFramed) && (isClicked || !prefersStill()));
    if (isRecorded) {
      page.furthest = recordedScene(page.run, Infinity);
      page.run.reached = page.furthest.at;
    }
  } catch (wrong) {
    complain(wrong);
  }
}

function visit(link, slowdown = page.slowdown) {
  remember();
  if (!isRecorded) history.pushState(null, '', `#${link}`);
  page.slowdown = slowdown;
  openLink(false, link, true);
}

/** Each move is a page in the browser's history, so Back undoes it and restores the old future. */
function move(...parts) {
  unrecorded.push(entryOf(page.run));
  page.run.add(...parts);
  page.furthest = null;
  seen = seen.filter(({ at }) => at < page.run.now);
  fetchScene(); // first, so that the server works while the browser closes the dialog
  dialogs.close();
}

// Time

function stopAt(moment) {
  page.isPlaying = false;
  page.run.goTo(moment);
  page.scene = seen.reduce((best, scene) => isCloser(scene, best) ? scene : best, page.scene);
}

function stepTo(moment) {
  stopAt(moment);
  remember();
}

function playOrPause() {
  if (isRecorded && page.scene.isOver) stopAt(0);
  page.isPlaying = !page.isPlaying;
  remember();
}

function scrub(event) {
  if (event.type === 'pointerdown') event.currentTarget.setPointerCapture(event.pointerId);
  if (page.furthest && event.currentTarget.hasPointerCapture(event.pointerId)) stopAt(momentAt(page, event));
}

/** Time stands still while a dialog is open, and waits for a slow server. */
function onFrame(time, before) {
  const since = isFetching ? before : time;
  requestAnimationFrame(next => onFrame(next, since));
  const { run, scene } = page;
  if (scene && page.isPlaying && !isFetching && !dialogs.isOpen()) {
    run.goTo(run.now + Math.min(time - before, 200) / page.slowdown);
  }
  if (run) fetchScene();
  const parts = [run, scene, page.furthest, page.menu, page.hints, page.isPlaying, page.slowdown, trouble, innerWidth, innerHeight];
  if (parts.some((part, index) => part !== drawn[index])) drawPage(page);
  drawn = parts;
}

function drawPage({ run, scene }) {
  document.body.classList.toggle('empty', !scene);
  if (scene && isRecorded) drawOtherDesign(run);
  if (scene) [drawRing, drawPanels, drawTimeline, drawControls, dialogs.draw, tell].forEach(draw => draw(page));
  else if (page.menu) drawEmptyCard(run && !trouble ? 'Loading …' : 'Nothing to show');
  show('trouble', [...new Set([page.menu?.problem, trouble])].filter(Boolean).join('\n\n'));
  byId('share').disabled = !scene;
  byId('export').disabled = !scene || run.game.isReplay;
  if (unrecorded.length > 0) remember();
}

/** A recording shows the game and its repair side by side, on one clock. */
function drawOtherDesign({ mission, isRepair }) {
  const run = new Run(page.menu, page.run.link({ game: isRepair ? mission.game : mission.repair }));
  const other = { ...page, run, scene: recordedScene(run, page.scene.at) };
  inTwin(() => [drawRing, drawPanels].forEach(draw => draw(other)));
}

function drawControls({ run, scene, isPlaying, slowdown }) {
  const isPast = run.end > run.now;
  show('clock', seconds(scene.at, 3));
  show('play', isPlaying ? 'Pause' : 'Play');
  show('help', scene.isOver ? 'The run has ended. Drag back in time.'
    : isPast && !isRecorded ? 'A move now forks the run.' : 'Drag the timeline to go back.');
  show('speeds', slowdown, () => SLOWDOWNS.map(each =>
    button(each > 1 ? `1/${each}` : 'real time', () => page.slowdown = each, { 'aria-pressed': each === slowdown })));
}

// Controls

const KEYS = {
  ' ': playOrPause,
  ArrowLeft: () => stopAt(page.scene.previous),
  ArrowRight: () => stopAt(page.scene.next),
  PageUp: () => stopAt(page.run.now - 250),
  PageDown: () => stopAt(page.run.now + 250),
  Home: () => stopAt(0),
  End: () => stopAt(page.run.end),
};
const BUTTONS = {
  play: playOrPause,
  back: () => stepTo(page.scene.previous),
  step: () => stepTo(page.scene.next),
  share: () => dialogs.copy('A link to this moment', `${location.origin}${location.pathname}#${page.run.link()}`),
  export: () => ask('java', page.run.link()).then(cell => dialogs.copy('This run as a notebook cell', cell), complain),
};

Object.entries(BUTTONS).forEach(([id, action]) => byId(id).onclick = () => page.scene && action());
byId('again').onclick = () => visit(page.run?.link({ at: 0, moves: '' }) ?? '');
byId('choose').onclick = () => page.menu && dialogs.choose(page);
Object.assign(byId('timeline'), { onpointerdown: scrub, onpointermove: scrub, onpointerup: remember });
// A button that the mouse has pressed gives up the keyboard, so that Space still plays and pauses.
addEventListener('click', ({ detail, target }) => detail > 0 && target.closest('button')?.blur(), { capture: true });
addEventListener('popstate', () => page.menu && openLink(false));
addEventListener('keydown', event => {
  const isTaken = event.defaultPrevented || event.altKey || event.metaKey || event.ctrlKey || dialogs.isOpen()
    || event.target.matches(event.key === ' ' ? 'button, select, summary' : 'select, ol');
  if (isTaken || !KEYS[event.key] || !page.scene) return;
  event.preventDefault();
  KEYS[event.key]();
});
// Not for each repeat of a key that is held: a browser limits how often a page may change its address.
addEventListener('keyup', ({ key }) => KEYS[key] && remember());
watchServer();
onFrame(0, 0);
