/** Runs new seeds against subjects and scenarios for a long time. Start here: {@link Soak}. */
package dev.understudy.zoo.soak;
