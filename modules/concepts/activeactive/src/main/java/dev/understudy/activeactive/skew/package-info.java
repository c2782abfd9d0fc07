/**
 * How many acknowledged writes each strategy loses when clocks differ: {@link
 * dev.understudy.activeactive.skew.SkewTable}.
 */
package dev.understudy.activeactive.skew;
