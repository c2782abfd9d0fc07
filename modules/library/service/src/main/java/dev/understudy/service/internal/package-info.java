/** What the commands share with the service. It is promised to nobody, and may change. */
package dev.understudy.service.internal;
