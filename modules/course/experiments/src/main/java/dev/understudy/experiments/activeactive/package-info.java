/**
 * How many acknowledged writes each strategy loses when clocks differ: {@link
 * dev.understudy.experiments.activeactive.SkewTable}.
 */
package dev.understudy.experiments.activeactive;
