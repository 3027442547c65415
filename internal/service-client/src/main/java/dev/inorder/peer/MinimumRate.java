package dev.inorder.peer;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import okhttp3.Interceptor;
import okhttp3.Response;
import okhttp3.ResponseBody;
import okio.Buffer;
import okio.ForwardingSource;
import okio.Okio;

/** Ends a response whose body drips: it has a grace period, and gains time with each byte. */
record MinimumRate(Duration grace) implements Interceptor {
  private static final int BYTES_PER_SECOND = 500;

  @Override
  public Response intercept(Chain chain) throws IOException {
    var response = chain.proceed(chain.request());
    var body = response.body();
    var source =
        new ForwardingSource(body.source()) {
          private long deadline = System.nanoTime() + grace.toNanos();

          @Override
          public long read(Buffer sink, long limit) throws IOException {
            long read = super.read(sink, limit);
            deadline += Duration.ofSeconds(read).toNanos() / BYTES_PER_SECOND;
            if (read > 0 && System.nanoTime() - deadline > 0) {
              throw new SocketTimeoutException(
                  "fewer than " + BYTES_PER_SECOND + " bytes arrive per second");
            }
            return read;
          }
        };
    return response
        .newBuilder()
        .body(ResponseBody.create(Okio.buffer(source), body.contentType(), body.contentLength()))
        .build();
  }
}
