// A run is a game, a seed, a wake order, an offload time, timed moves and a moment. This is all that a link holds.
import { isRecorded } from './recording.js';

export const END = 9_999_999_999; // milliseconds, like all times here; later than the end of any replay
const LONGEST_GAME = 60_000;
const AFTERMATH = 4000; // how long another design must hold after the last move

/** A moment is a whole number of microseconds. Each time that a run reads, computes or writes goes through here. */
const moment = millis => Math.round(millis * 1000) / 1000;
const timeOf = move => moment(parseFloat(move));

/** The outage that has not ended, as a verdict. A client that was never served has waited from the start. */
function endlessOutage({ at, writes, writer }) {
  const isUnserved = writer && Object.keys(writes.acknowledged).length === 0;
  const since = isUnserved ? 0 : writes.outages.find(({ to }) => to === at)?.from;
  return since === undefined ? [] : { at: since, words: `every outage ends — but ${writer ? 'alice' : 'a client'} is still waiting`, isOutage: true };
}

function named(list, kind, name) {
  const found = list.find(each => each.name === name);
  if (!found) throw new Error(`There is no ${kind} '${name}' here. Choose one under "Missions and games".`);
  return found;
}

export class Run {
  /**
   * Reads a link such as "game=raft&seed=1&at=900&moves=500:crash:athens". The server checks the moves.
   * `reached` is how far this future has been played.
   */
  constructor(menu, text, reached = 0) {
    const link = new URLSearchParams(text || (menu.opening ? '' : `mission=${menu.missions[0].name}`));
    this.mission = link.get('mission') && named(menu.missions, 'mission', link.get('mission'));
    this.game = named(menu.games, 'game', link.get('game') || this.mission?.game || menu.opening || 'raft');
    this.seed = link.get('seed') ?? this.mission?.seed ?? 1;
    this.nodes = Number(link.get('nodes') ?? this.mission?.nodes ?? this.game.sizes[0] ?? 0);
    this.moves = (isRecorded ? this.mission.solution : link.get('moves') ?? '').split(',').filter(Boolean);
    this.order = link.get('order') ?? 'seeded';
    this.offload = link.get('offload') ?? 'seeded';
    this.reached = reached;
    this.harmsOriginal = isRecorded || undefined; // until the server has played originalLink
    this.goTo(Number(link.get('at') ?? (this.game.isReplay ? END : 0)) || 0);
  }

  /** The link of this run, or of one with some fields changed. */
  link(changes) {
    const { mission, game, nodes, seed, order, offload, now, moves } = this;
    const fields = { mission: mission?.name, game: game.name, nodes, seed, order, offload, at: now, moves, ...changes };
    fields.at = moment(fields.at);
    return Object.entries(fields).filter(([, value]) => String(value ?? ''))
      .map(([name, value]) => `${name}=${encodeURI(value)}`).join('&');
  }

  goTo(millis) {
    this.now = moment(Math.min(Math.max(millis, 0), this.game.isReplay ? END : LONGEST_GAME));
  }

  /** A move in the past forks the run: later moves are forgotten. */
  add(...parts) {
    this.moves = [...this.moves.filter(move => timeOf(move) <= this.now), [this.now, ...parts].join(':')];
    this.reached = this.now;
    this.harmsOriginal = undefined;
  }

  allows(kind) {
    return !isRecorded && !this.mission?.forbidden?.includes(kind);
  }

  get lastMoveAt() {
    return Math.max(0, ...this.moves.map(timeOf));
  }

  /** The latest moment that is known of this future. */
  get end() {
    return Math.max(this.reached, this.lastMoveAt);
  }

  get isRepair() {
    return this.game.name === this.mission?.repair;
  }

  /** True if the moves of a mission are tried against another design: its repair, or any other. */
  get isTrial() {
    return Boolean(this.mission) && this.game.name !== this.mission.game;
  }

  /** The moment until which a design must withstand the moves. */
  get trialEnd() {
    return moment(Math.min(this.lastMoveAt + AFTERMATH, LONGEST_GAME));
  }

  /** The same moves in the mission's own design. A trial proves nothing unless they do harm there. */
  get originalLink() {
    return this.link({ game: this.mission.game, at: this.trialEnd });
  }

  isTrialOver({ at, isOver }) {
    return isOver || at >= this.trialEnd;
  }

  /** Each promise that a trial has broken. An outage has time to end until the trial is over. */
  harms(scene) {
    return scene.harms.concat(this.isTrialOver(scene) ? endlessOutage(scene) : []);
  }

  /** A client that has been stopped shows no outage, unless the last move has made it write. */
  hidesOutage({ writer }) {
    return writer === 'manual' && !this.moves.at(-1)?.endsWith(':write');
  }

  /**
   * 'open', 'error', 'won' (a mission), 'harmed' (the first half of a mission that a repair wins),
   * 'broken' (a promise of free play, or that of the mission in a trial), 'flawed' (another one in a trial)
   * or 'held' (all of them, by another design or a replay).
   */
  outcome(scene) {
    const { verdict, isOver } = scene;
    const { mission, isTrial } = this;
    if (verdict) return verdict.isError ? 'error' : !mission || isTrial ? 'broken' : mission.isWonByRepair ? 'harmed' : 'won';
    if (!isTrial) return isOver && this.game.isReplay ? 'held' : 'open';
    if (this.harms(scene).length > 0) return 'flawed';
    if (!this.harmsOriginal || !this.isTrialOver(scene) || this.hidesOutage(scene)) return 'open';
    return mission.isWonByRepair && !isRecorded ? 'won' : 'held';
  }
}
