/** The drill that measures what a schedule of backups loses. */
package dev.understudy.experiments.backup;
