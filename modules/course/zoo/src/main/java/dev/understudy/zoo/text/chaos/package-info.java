/** What is put under chaos here: nodes that replicate a text, and people who edit it. */
package dev.understudy.zoo.text.chaos;
