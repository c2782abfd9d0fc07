/** The broken twins. */
package dev.understudy.activeactive.zoo;
