package dev.understudy.benchmarks.processes;

import com.google.protobuf.ByteString;
import dev.understudy.drills.EtcdClient;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.PutResponse;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.StatusRequest;
import io.etcd.jetcd.api.StatusResponse;
import io.grpc.CallOptions;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Calls etcd through the stubs of jetcd, its Java client. There is one connection to each member,
 * and answers are handled on its event loop, as with our own clients.
 */
public final class GrpcEtcdClient implements EtcdClient {
  private final Map<String, ManagedChannel> channels = new ConcurrentHashMap<>(); // by endpoint

  /** Creates a client that connects on first use. */
  public GrpcEtcdClient() {}

  @Override
  public CompletableFuture<PutResponse> put(
      String endpoint, String key, String value, Duration limit) {
    PutRequest put = PutRequest.newBuilder()
        .setKey(ByteString.copyFromUtf8(key))
        .setValue(ByteString.copyFromUtf8(value))
        .setPrevKv(true) // our put returns the previous value too
        .build();
    return call(endpoint, KVGrpc.getPutMethod(), put, limit);
  }

  @Override
  public CompletableFuture<RangeResponse> get(String endpoint, String key, Duration limit) {
    RangeRequest range =
        RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)).build();
    channel(endpoint).resetConnectBackoff(); // the member may just have come back
    return call(endpoint, KVGrpc.getRangeMethod(), range, limit);
  }

  @Override
  public CompletableFuture<Boolean> leads(String endpoint, Duration limit) {
    CompletableFuture<StatusResponse> status = call(
        endpoint, MaintenanceGrpc.getStatusMethod(), StatusRequest.getDefaultInstance(), limit);
    return status.thenApply(one -> one.getLeader() == one.getHeader().getMemberId());
  }

  private <Q, A> CompletableFuture<A> call(
      String endpoint, MethodDescriptor<Q, A> method, Q request, Duration limit) {
    CompletableFuture<A> answer = new CompletableFuture<>();
    CallOptions options =
        CallOptions.DEFAULT.withDeadlineAfter(limit.toMillis(), TimeUnit.MILLISECONDS);
    ClientCalls.asyncUnaryCall(
        channel(endpoint).newCall(method, options), request, new Completing<>(answer));
    return answer;
  }

  private ManagedChannel channel(String endpoint) {
    return channels.computeIfAbsent(
        endpoint,
        first -> Grpc.newChannelBuilder(endpoint, InsecureChannelCredentials.create())
            .proxyDetector(target -> null)
            .directExecutor()
            .disableRetry()
            .build());
  }

  @Override
  public void close() {
    channels.values().forEach(ManagedChannel::shutdownNow);
  }

  private record Completing<A>(CompletableFuture<A> answer) implements StreamObserver<A> {
    @Override
    public void onNext(A value) {
      answer.complete(value);
    }

    @Override
    public void onError(Throwable cause) {
      answer.completeExceptionally(cause);
    }

    @Override
    public void onCompleted() {}
  }
}
