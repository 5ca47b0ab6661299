package org.hito.platform.startup;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.Ordered;
import org.springframework.core.env.Environment;

/** Checks at the beginning of startup that the port is free. The web server would only find out at the very end. */
public class PortCheck implements ApplicationContextInitializer<ConfigurableApplicationContext>, Ordered {

    private static final int DEFAULT = 8080;

    @Override
    public void initialize(ConfigurableApplicationContext context) {
        Environment environment = context.getEnvironment();
        int port = environment.getProperty("server.port", Integer.class, DEFAULT);
        if (context instanceof WebServerApplicationContext && port > 0) {
            mustBeFree(environment.getProperty("server.address", InetAddress.class), port);
        }
    }

    static void mustBeFree(@Nullable InetAddress address, int port) {
        try (ServerSocket socket = new ServerSocket()) {
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(address, port));
        } catch (BindException e) {
            // the web server reports other causes itself, such as a missing privilege or another machine's address
            if (String.valueOf(e.getMessage()).toLowerCase(Locale.ROOT).contains("in use")) {
                throw new StartupRefused(taken(port), e);
            }
        } catch (IOException unclear) {
            // the web server will report it
        }
    }

    static String taken(int port) {
        return "Port %d is already taken by another program: stop that one, or give Hito another port with --server.port=%d."
                .formatted(port, port + 1);
    }

    /** Runs after {@link EarlySettingsCheck}, which validates the port number. */
    @Override
    public int getOrder() {
        return Ordered.HIGHEST_PRECEDENCE + 1;
    }
}
