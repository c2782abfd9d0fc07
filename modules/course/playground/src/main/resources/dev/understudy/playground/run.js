// A run is a game, a seed, a wake order, an offload time, timed moves and a moment. This is all that a link holds.
import { isRecorded } from './recording.js';

export const END = 9_999_999_999; // milliseconds, like all times here; later than the end of any replay
const LONGEST_GAME = 60_000;
const AFTERMATH = 4000; // how long another design must hold after the last move

const timeOf = move => parseFloat(move);
const rounded = millis => Number(millis.toFixed(3));

function named(list, kind, name) {
  const found = list.find(each => each.name === name);
  if (!found) throw new Error(`There is no ${kind} '${name}' here. Choose one under "Missions and games".`);
  return found;
}

export class Run {
  /** Reads a link such as "game=raft&seed=1&at=900&moves=500:crash:athens". The server checks the moves. */
  constructor(menu, text) {
    const link = new URLSearchParams(text || (menu.opening ? '' : `mission=${menu.missions[0].name}`));
    this.mission = link.get('mission') && named(menu.missions, 'mission', link.get('mission'));
    this.game = named(menu.games, 'game', link.get('game') || this.mission?.game || menu.opening || 'raft');
    this.seed = link.get('seed') ?? this.mission?.seed ?? 1;
    this.nodes = Number(link.get('nodes') ?? this.mission?.nodes ?? this.game.sizes[0] ?? 0);
    this.moves = (isRecorded ? this.mission.solution : link.get('moves') ?? '').split(',').filter(Boolean);
    this.order = link.get('order') ?? 'seeded';
    this.offload = link.get('offload') ?? 'seeded';
    this.harmsOriginal = isRecorded || undefined; // until the server has played originalLink
    this.goTo(Number(link.get('at') ?? (this.game.isReplay ? END : 0)) || 0);
  }

  /** The link of this run, or of one with some fields changed. */
  link(changes) {
    const { mission, game, nodes, seed, order, offload, now, moves } = this;
    const fields = { mission: mission?.name, game: game.name, nodes, seed, order, offload, at: now, moves, ...changes };
    return Object.entries(fields).filter(([, value]) => String(value ?? ''))
      .map(([name, value]) => `${name}=${encodeURI(value)}`).join('&');
  }

  goTo(moment) {
    this.now = rounded(Math.min(Math.max(moment, 0), this.game.isReplay ? END : LONGEST_GAME));
  }

  /** A move in the past forks the run: later moves are forgotten. */
  add(...parts) {
    this.moves = [...this.moves.filter(move => timeOf(move) <= this.now), [this.now, ...parts].join(':')];
    this.harmsOriginal = undefined;
  }

  allows(kind) {
    return !isRecorded && !this.mission?.forbidden?.includes(kind);
  }

  get lastMoveAt() {
    return Math.max(0, ...this.moves.map(timeOf));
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
    return Math.min(this.lastMoveAt + AFTERMATH, LONGEST_GAME);
  }

  /** The same moves in the mission's own design. A trial proves nothing unless they do harm there. */
  get originalLink() {
    return this.link({ game: this.mission.game, at: this.trialEnd });
  }

  /**
   * 'open', 'error', 'won' (a mission), 'harmed' (the first half of a mission that a repair wins),
   * 'broken' (any other promise) or 'held' (by another design or a replay).
   */
  outcome({ at, verdict, isOver }) {
    const { mission, isTrial } = this;
    if (verdict) return verdict.isError ? 'error' : !mission || isTrial ? 'broken' : mission.isWonByRepair ? 'harmed' : 'won';
    if (!isTrial) return isOver && this.game.isReplay ? 'held' : 'open';
    if (!this.harmsOriginal || !(isOver || at >= this.trialEnd)) return 'open';
    return mission.isWonByRepair && !isRecorded ? 'won' : 'held';
  }
}
