package dev.understudy.cluster;

/**
 * A hint that a member's process has ended: its machine refuses connections. It arrives once, under
 * that member's name, at the nodes that handle it. Only real processes cause it. A pause, a lost machine
 * or a cut link gives no hint, and a firewall may give a wrong one, so a protocol still needs its
 * timeouts.
 */
public record ConnectionRefused() {}
