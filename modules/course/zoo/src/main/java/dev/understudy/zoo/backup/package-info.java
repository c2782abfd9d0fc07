/** The broken twins of backups, and the random runs that find each of them. */
package dev.understudy.zoo.backup;
