/**
 * Start here: {@link Orchestrator}, {@link Observer}, {@link Router}.
 *
 * <p><b>Problem.</b> When the leader fails, nobody can write until a replica is promoted, and a
 * person takes minutes to do that. A program is faster, but it may replace a leader that still
 * runs, or promote a replica that lacks acknowledged writes.
 *
 * <p><b>Idea.</b> An orchestrator takes the same steps every time. Observers in different places
 * <em>detect</em> that the leader is silent, and several of them must <em>confirm</em> it. The
 * orchestrator <em>fences</em> the old leader, <em>surveys</em> the logs of the members,
 * <em>promotes</em> the member with the most recent log, and <em>re-routes</em> the clients. It
 * repeats the messages of a step until it has enough answers, and never skips a step after a
 * timeout.
 *
 * <p><b>Promises.</b> They depend on the {@link Orchestrator.Settings}: for example, O1 needs a
 * fence that works.
 *
 * <ul>
 *   <li>O1 An epoch has one leader, and the shared storage takes no write of a fenced leader.
 *   <li>O2 No member is promoted before the required number of fences has confirmed.
 *   <li>O3 Of the members that answer, the one with the most recent log is promoted.
 *   <li>O4 With quorum replication, no member is promoted unless a majority has answered. A
 *       member that lost its disk does not count until it has caught up.
 *   <li>O5 With asynchronous or semi-synchronous replication, no member is promoted that is known
 *       to lack more entries than the loss budget allows. The true loss may be greater, so such a
 *       failover reports a lower bound or "unknown", and never 0.
 *   <li>O6 Soon after a failover, the next one waits for an operator's approval or for the end of
 *       the quiet period.
 *   <li>O7 Clients are served again once the fences and enough members answer.
 *   <li>O8 After a failover that lost entries, their indexes are used again, but never with the
 *       same epoch.
 * </ul>
 *
 * <p><b>Extensions.</b> {@link Switchover} changes a working leader as planned. A
 * {@link Resolver} re-routes clients by name, like DNS.
 *
 * <p><b>Source.</b> Noach, "MySQL High Availability at GitHub", 2018, for detection, promotion and
 * routing; Newland, "GitHub availability this week", 2012, for an automatic failover that made
 * things worse.
 *
 * <p><b>Left out.</b> A second orchestrator: while the only one is down, no failover happens. After
 * a restart it continues the failover that it had begun. The lesson {@code coordination} shows how
 * to elect one of several.
 */
package dev.understudy.failover;
