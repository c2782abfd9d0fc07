package dev.understudy.cluster.internal.world;

import dev.understudy.cluster.Envelope;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.MessageCodec;

/** Delivers envelopes without a copy, because immutable records can be shared within a process. */
final class EnvelopeCodec implements MessageCodec<Envelope, Envelope> {
  private final String name;

  /** Creates a codec whose name no other one on its event bus has. */
  EnvelopeCodec(String name) {
    this.name = name;
  }

  @Override
  public Envelope transform(Envelope envelope) {
    return envelope;
  }

  @Override
  public void encodeToWire(Buffer buffer, Envelope envelope) {
    throw new UnsupportedOperationException("envelopes do not leave this process");
  }

  @Override
  public Envelope decodeFromWire(int position, Buffer buffer) {
    throw new UnsupportedOperationException("envelopes do not come from another process");
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public byte systemCodecID() {
    return -1;
  }
}
