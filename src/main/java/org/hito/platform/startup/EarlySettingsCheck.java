package org.hito.platform.startup;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.Ordered;
import org.springframework.core.env.Environment;

/** Validates basic settings before startup and reports an invalid one in a single sentence, instead of a long error later. */
public class EarlySettingsCheck implements ApplicationContextInitializer<ConfigurableApplicationContext>, Ordered {

    private static final String POSTGRES = "jdbc:postgresql:";
    private static final int LAST_PORT = 65_535;
    private static final List<String> FOLDERS = List.of("hito.data-dir", "hito.models-dir", "hito.backup.folder");

    @Override
    public void initialize(ConfigurableApplicationContext context) {
        Environment environment = context.getEnvironment();
        String port = environment.getProperty("server.port", "").strip();
        if (!port.isEmpty() && !isPort(port)) {
            throw new StartupRefused(
                    "server.port is a number from 0 to %d, and was given as %s.".formatted(LAST_PORT, port));
        }
        if (DemoByDefault.hasExternalDatabase(environment)
                && !environment.getProperty("spring.datasource.url", "").startsWith(POSTGRES)) {
            throw new StartupRefused(
                    "Hito works with PostgreSQL only: spring.datasource.url has to look like %s//localhost:5432/hito."
                            .formatted(POSTGRES));
        }
        FOLDERS.forEach(it -> requireFolderName(it, environment.getProperty(it, "")));
    }

    /** On a system without a locale, Java cannot encode an accent in a file name. */
    private static void requireFolderName(String setting, String value) {
        try {
            Path unused = Path.of(value.strip());
        } catch (InvalidPathException e) {
            throw new StartupRefused(
                    "%s has a character that this system cannot use in a folder name: if it is an accent, start Hito with the environment variable LC_ALL=C.UTF-8."
                            .formatted(setting),
                    e);
        }
    }

    private static boolean isPort(String text) {
        try {
            int port = Integer.parseInt(text);
            return port >= 0 && port <= LAST_PORT;
        } catch (NumberFormatException e) {
            return false;
        }
    }

    @Override
    public int getOrder() {
        return Ordered.HIGHEST_PRECEDENCE;
    }
}
