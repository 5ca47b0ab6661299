package org.hito.platform.layout;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Properties;
import org.apache.commons.lang3.Strings;
import org.springframework.core.io.ClassPathResource;
import org.springframework.core.io.support.PropertiesLoaderUtils;

/** Gives a status the same icon and colour on every page, as listed in {@code status-badges.properties}. */
public class StatusBadges {

    /** @param tone the suffix of the CSS class {@code badge-} */
    public record Badge(String icon, String tone) {}

    private final Properties badges;

    StatusBadges() {
        try {
            badges = PropertiesLoaderUtils.loadProperties(new ClassPathResource("status-badges.properties"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public Badge of(String status) {
        String[] look = badges.getProperty(Strings.CS.removeStart(status, "REQUEST_"), "circle quiet")
                .split(" ", 2);
        return new Badge(look[0], look[1]);
    }
}
