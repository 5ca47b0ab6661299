package org.hito.platform.database;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariConfig;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class DatabaseProbeTest {

    @Test
    @Timeout(15)
    void reportsAFailureWhenTheServerNeverResponds() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            HikariConfig settings = new HikariConfig();
            settings.setJdbcUrl("jdbc:postgresql://127.0.0.1:" + silent.getLocalPort() + "/hito");
            try (DatabaseProbe probe = new DatabaseProbe(settings)) {
                assertThat(probe.failure()).isPresent();
            }
        }
    }
}
