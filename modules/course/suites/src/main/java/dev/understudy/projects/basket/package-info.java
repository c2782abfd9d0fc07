/**
 * The judge of project P3, a basket in three regions. {@link BasketMessage} is what shoppers say,
 * and {@link BasketSuite} has the levels.
 */
package dev.understudy.projects.basket;
