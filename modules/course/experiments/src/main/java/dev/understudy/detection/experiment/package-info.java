/**
 * Detection time against false alarms: how soon a setting suspects a crashed process, and how often it
 * suspects one that only has trouble. Start with {@link
 * dev.understudy.detection.experiment.Experiment}.
 */
package dev.understudy.detection.experiment;
