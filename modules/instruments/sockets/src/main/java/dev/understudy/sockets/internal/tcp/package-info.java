/**
 * The TCP and DNS of a world. Start with {@link Socket}, {@link Sender} and {@link TcpHost}. {@link
 * StreamChannel} presents a socket to Netty.
 */
package dev.understudy.sockets.internal.tcp;
