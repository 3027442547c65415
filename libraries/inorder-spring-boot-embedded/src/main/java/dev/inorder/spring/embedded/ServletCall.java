package dev.inorder.spring.embedded;

import dev.inorder.nodeapi.NodeCall;
import jakarta.servlet.AsyncContext;
import jakarta.servlet.AsyncEvent;
import jakarta.servlet.AsyncListener;
import jakarta.servlet.ServletOutputStream;
import jakarta.servlet.WriteListener;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Joins a servlet request to the node's thread that serves it. The servlet's thread stays only
 * until the body is read. The response is written without blocking I/O, and only after the
 * application's filters have returned, because they may still set headers.
 */
final class ServletCall extends OutputStream implements NodeCall, WriteListener, AsyncListener {
  private static final int WRITE_TIMEOUT_SECONDS = 30;
  private static final int CHUNK = 8 * 1024;

  private final InputStream body;
  private final AsyncContext async;
  private final HttpServletResponse response;
  private final ServletOutputStream out;
  private final CompletableFuture<Boolean> bodyRead = new CompletableFuture<>();
  private final CompletableFuture<Boolean> filtersReturned = new CompletableFuture<>();
  private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
  private final Semaphore writable = new Semaphore(0);

  /** The server reuses the response for another request once this one has ended. */
  private final ReentrantLock inUse = new ReentrantLock();

  private volatile boolean hasResponded;

  private interface Write {
    void run() throws IOException;
  }

  ServletCall(HttpServletRequest request) throws IOException {
    boolean hasBody = !request.getMethod().matches("GET|HEAD");
    body = hasBody ? request.getInputStream() : InputStream.nullInputStream();
    if (!hasBody) {
      endReading();
    }
    async = request.startAsync();
    // The node limits its own waits.
    async.setTimeout(0);
    response = (HttpServletResponse) async.getResponse();
    out = response.getOutputStream();
  }

  /** Runs on the servlet's thread, after the node has got this call. */
  void awaitBody() {
    async.addListener(this);
    if (bodyRead.join()) {
      out.setWriteListener(this);
    } else {
      // The server may write its own error page for a broken body, with blocking I/O.
      hasResponded = true;
      response.setStatus(HttpServletResponse.SC_BAD_REQUEST);
      complete();
    }
  }

  void onEnd(Runnable action) {
    var _ = ended.thenRun(action);
  }

  @Override
  public int read(byte[] buffer) throws IOException {
    try {
      return bodyRead.isDone() ? -1 : body.read(buffer);
    } catch (IOException e) {
      bodyRead.complete(false);
      throw e;
    }
  }

  @Override
  public void endReading() {
    bodyRead.complete(true);
  }

  @Override
  public OutputStream respond(int status, Map<String, String> headers) throws IOException {
    whenWritable(() -> {
      hasResponded = true;
      response.setStatus(status);
      headers.forEach(response::setHeader);
    });
    return this;
  }

  @Override
  public void write(int value) throws IOException {
    whenWritable(() -> out.write(value));
  }

  @Override
  public void write(byte[] bytes, int offset, int length) throws IOException {
    for (int done = 0; done < length; done += CHUNK) {
      // A server may keep the array until it has sent it.
      var chunk = Arrays.copyOfRange(bytes, offset + done, offset + Math.min(length, done + CHUNK));
      whenWritable(() -> out.write(chunk));
    }
  }

  @Override
  public void flush() throws IOException {
    whenWritable(out::flush);
  }

  @Override
  public void end() {
    try {
      whenWritable(() -> {});
    } catch (IOException e) {
      // The client is gone, so nothing is left to send.
    } finally {
      complete();
    }
  }

  /** Ends the call early, with the status 503 unless the node has responded. */
  void cancel() {
    var _ = filtersReturned.thenRun(this::complete);
  }

  private void whenWritable(Write write) throws IOException {
    endReading();
    try {
      filtersReturned.get(WRITE_TIMEOUT_SECONDS, TimeUnit.SECONDS);
      while (!tryWrite(write)) {
        if (!writable.tryAcquire(WRITE_TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
          throw new TimeoutException();
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException(e);
    } catch (ExecutionException | TimeoutException | IllegalStateException e) {
      complete();
      throw new IOException("The client does not take the response", e);
    }
  }

  private boolean tryWrite(Write write) throws IOException {
    inUse.lock();
    try {
      if (ended.isDone()) {
        throw new IOException("The request has ended");
      }
      boolean isReady = out.isReady();
      if (isReady) {
        write.run();
      }
      return isReady;
    } finally {
      inUse.unlock();
    }
  }

  private void complete() {
    if (markEnded()) {
      try {
        if (!hasResponded) {
          response.setStatus(HttpServletResponse.SC_SERVICE_UNAVAILABLE);
        }
        async.complete();
      } catch (IllegalStateException e) {
        // The server has ended the request itself, after an error.
      }
    }
  }

  /**
   * Waits for a running write, but only briefly, because that may wait for a lock of the server.
   */
  private boolean markEnded() {
    boolean isFirst = ended.complete(true);
    filtersReturned.complete(true);
    writable.release();
    try {
      if (inUse.tryLock(1, TimeUnit.SECONDS)) {
        inUse.unlock();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return isFirst;
  }

  @Override
  public void onWritePossible() {
    filtersReturned.complete(true);
    writable.release();
  }

  @Override
  public void onError(Throwable failure) {
    complete();
  }

  @Override
  public void onError(AsyncEvent event) {
    complete();
  }

  @Override
  public void onTimeout(AsyncEvent event) {
    complete();
  }

  @Override
  public void onComplete(AsyncEvent event) {
    markEnded();
  }

  @Override
  public void onStartAsync(AsyncEvent event) {}
}
