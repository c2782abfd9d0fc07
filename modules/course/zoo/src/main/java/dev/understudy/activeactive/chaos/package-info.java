/** Shopping carts under chaos. */
package dev.understudy.activeactive.chaos;
