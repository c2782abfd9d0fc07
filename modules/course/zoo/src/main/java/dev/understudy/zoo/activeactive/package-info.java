/** The broken twins. */
package dev.understudy.zoo.activeactive;
