/**
 * What every display is written with. {@link Svg} writes a drawing in the colours of the {@link
 * Palette}, and {@link Figure} puts it into HTML. {@link Text} escapes and measures text in the
 * same way on every machine.
 */
package dev.understudy.display.internal.markup;
