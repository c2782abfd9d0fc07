/** Stories about shopping carts that several people fill at the same time. */
package dev.understudy.activeactive.scenario;
