/** What is put under chaos here: a lease, two leaders and the storage that they share. */
package dev.understudy.zoo.fencing.chaos;
