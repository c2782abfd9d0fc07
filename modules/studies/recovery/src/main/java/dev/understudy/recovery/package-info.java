/**
 * Start here: {@link RestoreDrill}, {@link Machine}.
 *
 * <p><b>Problem.</b> The existence of a backup says nothing about how long its restore takes, or
 * whether it can be restored at all. Without a rehearsal, both become known on the day of the
 * disaster.
 *
 * <p><b>Idea.</b> Rehearse in virtual time, with real bytes and real clients. {@link RestoreDrill}
 * destroys a database and measures each step of the outage. {@link FiveBackups} replays a night in
 * which five backup mechanisms had failed, each for its own cause, and replays it with an alarm
 * that watches a single figure: the age of the last restore.
 *
 * <p><b>Promises.</b>
 *
 * <ol>
 *   <li>The five steps of a restore add up to the RTO that clients saw.
 *   <li>No write is lost that was acknowledged before the last backup began.
 *   <li>Each of the five backup mechanisms restores the database if the cause of its failure is
 *       removed.
 *   <li>The replayed night loses exactly the writes after the last restored commit.
 * </ol>
 *
 * <p><b>Source.</b> GitLab, "Postmortem of database outage of January 31", 2017; Beyer, Jones,
 * Petoff and Murphy (eds.), "Site Reliability Engineering", 2016, chapter 26: nobody wants backups,
 * people want restores.
 *
 * <p><b>Left out.</b> Fencing, because the lost database never restarts. Processor time: a step
 * takes only the virtual time that the drill assigns to it.
 */
package dev.understudy.recovery;
