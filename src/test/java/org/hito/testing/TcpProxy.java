package org.hito.testing;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Forwards loopback connections to a port, and can drop one without telling either side, as a firewall does. */
public final class TcpProxy implements AutoCloseable {

    private final ServerSocket server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    private final List<Socket> sockets = new CopyOnWriteArrayList<>();
    private final AtomicReference<@Nullable String> trigger = new AtomicReference<>();

    public TcpProxy(int target) throws IOException {
        start(() -> {
            while (!server.isClosed()) {
                Socket client = server.accept();
                Socket upstream = new Socket(InetAddress.getLoopbackAddress(), target);
                sockets.addAll(List.of(client, upstream));
                AtomicBoolean dropped = new AtomicBoolean();
                start(() -> forward(client, upstream, dropped));
                start(() -> forward(upstream, client, dropped));
            }
        });
    }

    public int port() {
        return server.getLocalPort();
    }

    /** The next connection that carries this text forwards nothing from then on, not even its end. */
    public void dropAt(String text) {
        trigger.set(text);
    }

    private void forward(Socket from, Socket to, AtomicBoolean dropped) throws IOException {
        to.setTcpNoDelay(true);
        InputStream input = from.getInputStream();
        byte[] buffer = new byte[65_536];
        for (int length = input.read(buffer); length >= 0; length = input.read(buffer)) {
            String text = trigger.get();
            if (text != null
                    && new String(buffer, 0, length, ISO_8859_1).contains(text)
                    && trigger.compareAndSet(text, null)) {
                dropped.set(true);
            }
            if (!dropped.get()) {
                to.getOutputStream().write(buffer, 0, length);
            }
        }
        if (!dropped.get()) {
            to.close();
        }
    }

    private interface Loop {
        void run() throws IOException;
    }

    private static void start(Loop loop) {
        Thread thread = new Thread(
                () -> {
                    try {
                        loop.run();
                    } catch (IOException closed) {
                        // One side, or the proxy, was closed.
                    }
                },
                "tcp-proxy");
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public void close() throws IOException {
        server.close();
        for (Socket socket : sockets) {
            socket.close();
        }
    }
}
