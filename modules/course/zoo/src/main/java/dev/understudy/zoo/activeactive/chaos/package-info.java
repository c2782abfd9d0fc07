/** Shopping carts under chaos. */
package dev.understudy.zoo.activeactive.chaos;
