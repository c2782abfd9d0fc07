/** Broken twins of the journal, and the checks that must catch each of them. */
package dev.understudy.zoo.storage;
