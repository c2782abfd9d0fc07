/**
 * A live cluster in the browser. Start with {@link Link}, {@link LiveRun} and {@link Scene}.
 *
 * <p>The page holds a link: a game, a seed, moves and a moment. For each frame it posts the link and
 * draws the scene that comes back. The server continues its run if it can, and otherwise plays the
 * link from the beginning. So playing, going back, forking and sharing are one request.
 */
package dev.understudy.playground;
