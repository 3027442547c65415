package dev.inorder.consumer.subscription.webhook;

import java.io.FilterInputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import javax.net.SocketFactory;

/**
 * A socket that reads a limited number of bytes after each write, so that no response can exhaust
 * the memory. OkHttp has no limit for some parts, such as the first line of a chunk.
 */
final class BoundedSocket extends Socket {
  private static final int RESPONSE_BYTES = 512 << 10;

  private volatile int bytesRead;

  private BoundedSocket() throws SocketException {
    // Otherwise a body of several segments waits 40 ms for a delayed acknowledgement.
    setTcpNoDelay(true);
  }

  @Override
  public InputStream getInputStream() throws IOException {
    return new FilterInputStream(super.getInputStream()) {
      @Override
      public int read(byte[] bytes, int offset, int length) throws IOException {
        int before = bytesRead;
        if (before > RESPONSE_BYTES) {
          throw new IOException("more than " + RESPONSE_BYTES + " bytes were received");
        }
        int count = in.read(bytes, offset, length);
        bytesRead = before + count;
        return count;
      }
    };
  }

  @Override
  public OutputStream getOutputStream() throws IOException {
    return new FilterOutputStream(super.getOutputStream()) {
      @Override
      public void write(byte[] bytes, int offset, int length) throws IOException {
        bytesRead = 0;
        out.write(bytes, offset, length);
      }
    };
  }

  /** OkHttp connects its sockets itself. */
  static final class Factory extends SocketFactory {
    @Override
    public Socket createSocket() throws IOException {
      return new BoundedSocket();
    }

    @Override
    public Socket createSocket(String host, int port) {
      throw new UnsupportedOperationException();
    }

    @Override
    public Socket createSocket(String host, int port, InetAddress local, int localPort) {
      throw new UnsupportedOperationException();
    }

    @Override
    public Socket createSocket(InetAddress host, int port) {
      throw new UnsupportedOperationException();
    }

    @Override
    public Socket createSocket(InetAddress host, int port, InetAddress local, int localPort) {
      throw new UnsupportedOperationException();
    }
  }
}
